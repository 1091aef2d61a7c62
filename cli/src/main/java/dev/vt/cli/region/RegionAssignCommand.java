package dev.vt.cli.region;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt regions assign REGION MACHINE...}. */
@Command(name = "assign", description = "Set the region of machines that have already joined")
@SuppressWarnings("NullAway.Init")
final class RegionAssignCommand extends VtCommand {
    @Parameters(index = "0", paramLabel = "REGION", description = "Region name, or '' for none")
    private String region;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "MACHINE",
            description = "Name or ID; a name stands for the node, the edge and the server that have it")
    private List<String> machines;

    @Override
    protected int run(Session session) {
        String names = String.join(", ", machines);
        Doc response = session.change(
                "POST",
                "/v1/regions/assign",
                region.isEmpty() ? Map.of("machines", machines) : Map.of("region", region, "machines", machines),
                "setting the region of " + names);
        return Receipt.done(
                session, "set the region of " + names, response, new Receipt.Next("check", "vt regions status"));
    }
}
