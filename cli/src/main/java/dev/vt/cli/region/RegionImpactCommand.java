package dev.vt.cli.region;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.kernel.RegionName;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt regions impact REGION}. */
@Command(name = "impact", description = "List what the loss of a whole region would stop")
@SuppressWarnings("NullAway.Init")
final class RegionImpactCommand extends VtCommand {
    private record Impact(
            ControlPlane controlPlane,
            List<Process> processes,
            List<Named> volumes,
            List<Database> databases,
            List<Named> vms,
            List<Named> edges,
            int edgesLeft) {}

    private record ControlPlane(int voters, int votersLost, boolean survives) {}

    private record Process(
            String env, String processType, int instances, int elsewhere, String outcome, String fallback) {}

    private record Database(String name, String outcome) {}

    private record Named(String name) {}

    @Parameters(paramLabel = "REGION", description = "Region name")
    private String region;

    @Override
    protected int run(Session session) {
        if (!RegionName.isValid(region)) {
            throw usage("REGION " + RegionName.RULE);
        }
        Doc response = session.api().get("/v1/regions/" + region + "/impact", "reading region " + region);
        if (session.globals().isJson()) {
            session.print("vt.region_impact/v1", "item", response);
            return 0;
        }
        Impact impact = response.as(Impact.class);
        Table table = new Table("KIND", "NAME", "IF " + region + " IS LOST");
        table.row("control plane", "", effect(impact.controlPlane()));
        impact.edges()
                .forEach(
                        edge -> table.row("edge", edge.name(), "stops; active edges elsewhere: " + impact.edgesLeft()));
        impact.processes()
                .forEach(process -> table.row("process", process.env() + " " + process.processType(), effect(process)));
        impact.databases().forEach(database -> table.row("database", database.name(), effect(database)));
        impact.volumes()
                .forEach(
                        volume -> table.row("volume", volume.name(), "unavailable until it is restored from a backup"));
        impact.vms().forEach(vm -> table.row("vm", vm.name(), "stops until it is restored from a backup"));
        table.print(session.out(), 0);
        return 0;
    }

    private static String effect(ControlPlane control) {
        String lost = "loses " + control.votersLost() + " of " + control.voters() + " voters";
        return control.survives() ? "continues; " + lost : "stops, so nothing fails over; " + lost;
    }

    private static String effect(Process process) {
        String lost =
                "loses " + process.instances() + " of " + (process.instances() + process.elsewhere()) + " instances";
        return switch (process.outcome()) {
            case "fails_over" -> "falls back to " + process.fallback() + "; " + lost;
            case "reduced" -> "continues; " + lost;
            default -> "stops; " + lost;
        };
    }

    private static String effect(Database database) {
        return switch (database.outcome()) {
            case "fails_over" -> "its standby takes over";
            case "reduced" -> "continues without its standby";
            default -> "stops";
        };
    }
}
