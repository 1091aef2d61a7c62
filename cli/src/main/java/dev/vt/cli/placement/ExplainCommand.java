package dev.vt.cli.placement;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.vm.VmCli;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt placement explain}: prints the score of each eligible node, and the first filter that each other node failed. */
@Command(name = "explain", description = "Show where a workload would be placed now, and why")
@SuppressWarnings("NullAway.Init")
final class ExplainCommand extends VtCommand {
    private static final String PATH = "/v1/placement/explain";
    private static final List<String> PARTS =
            List.of("total", "group", "domain", "memory", "cpu", "health", "affinity");

    @Parameters(
            paramLabel = "WORKLOAD",
            description = "vm/NAME, instance/ID, or process/NAME for one more instance in the target environment")
    private String workload;

    @Override
    protected int run(Session session) {
        Doc explanation = session.api().get(path(session), "explaining the placement of " + workload);
        if (session.globals().isJson()) {
            session.print("vt.placement_explanation/v1", "item", explanation);
            return 0;
        }
        PrintStream out = session.out();
        String policy = explanation.str("policy");
        out.println(Text.safe(workload + ": strategy " + explanation.str("strategy")
                + (policy.isEmpty() ? ", no policy" : ", policy " + policy)));
        out.println(Text.safe(session.labels().of(decision(explanation))));
        List<Doc> scored = explanation.list("nodes").stream()
                .filter(node -> node.get("score").isObject())
                .toList();
        List<Doc> rejected = explanation.list("nodes").stream()
                .filter(node -> !node.get("score").isObject())
                .toList();
        if (!scored.isEmpty()) {
            Table table = new Table("NODE", "SCORE", "GROUP", "DOMAIN", "MEMORY", "CPU", "HEALTH", "AFFINITY");
            scored.forEach(node -> table.row(Stream.concat(
                            Stream.of(node.str("node_name")),
                            PARTS.stream()
                                    .map(part -> Long.toString(node.get("score").number(part))))
                    .toList()));
            out.println();
            table.print(out, session.width());
        }
        if (!rejected.isEmpty()) {
            Table table = new Table("EXCLUDED", "REASON", "DETAIL");
            rejected.forEach(node -> table.row(
                    node.str("node_name"),
                    node.str("reason_code"),
                    session.labels().of(node.str("detail"))));
            out.println();
            // The details are the answer, so they wrap instead of being cut.
            table.print(out, 0);
        }
        return 0;
    }

    private static String decision(Doc explanation) {
        String current = explanation.str("current_node_id");
        String chosen = explanation.str("chosen_node_id");
        return (current.isEmpty() ? "" : "it is on " + nodeName(explanation, current) + "; ")
                + (chosen.isEmpty()
                        ? "no node fits (" + explanation.str("reason_code") + "): " + explanation.str("detail")
                        : "the best node is " + nodeName(explanation, chosen));
    }

    private static String nodeName(Doc explanation, String nodeId) {
        return explanation.list("nodes").stream()
                .filter(node -> node.str("node_id").equals(nodeId))
                .map(node -> node.str("node_name"))
                .findFirst()
                .orElse(nodeId);
    }

    private String path(Session session) {
        int slash = workload.indexOf('/');
        String name = workload.substring(slash + 1);
        String kind = slash >= 0
                ? workload.substring(0, slash)
                : name.startsWith("inst_") ? "instance" : name.startsWith("vm_") ? "vm" : "";
        return switch (name.matches("[\\w-]+") ? kind : "") {
            case "vm" ->
                PATH + "/vms/" + DescribeCommand.find(session, VmCli.VM, name).str("id");
            case "instance" -> PATH + "/instances/" + name;
            case "process" -> PATH + "/envs/" + session.target().env().str("id") + "/processes/" + name;
            default -> throw usage("expected vm/NAME, instance/ID or process/NAME, got '" + workload + "'");
        };
    }
}
