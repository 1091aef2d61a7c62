package dev.vt.cli.orphan;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.node.NodeCli;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.resource.DescribeCommand;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt cluster recovery}. */
final class RecoveryCommands {
    private static final String PATH = "/v1/cluster/recovery";

    private RecoveryCommands() {}

    @Command(name = "status", description = "Show the nodes for which a restored control plane is waiting")
    static final class Status extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc status = session.api().get(PATH, "reading the recovery status");
            if (session.globals().isJson()) {
                session.print("vt.recovery/v1", "item", status);
                return 0;
            }
            session.out()
                    .println(
                            status.flag("in_progress")
                                    ? "in progress: nothing is allocated until every node has reported or is skipped"
                                    : "no recovery is in progress");
            if (!status.list("nodes").isEmpty()) {
                Table table = new Table("NODE", "STATE");
                status.list("nodes").forEach(node -> table.row(node.str("name"), node.str("state")));
                table.print(session.out(), session.width());
            }
            if (status.list("nodes").stream().anyMatch(node -> node.str("state").equals("ahead"))) {
                session.out()
                        .println("nodes are ahead of this log, so the restore must be repeated; see vt cluster status");
            }
            if (status.number("orphans") > 0) {
                session.out().println("orphans: " + status.number("orphans") + "; see vt cluster orphans list");
            }
            return 0;
        }
    }

    @Command(
            name = "skip",
            description =
                    "Stop waiting for a node; a VM that moved to it after the backup could then be started a second time")
    @SuppressWarnings("NullAway.Init")
    static final class Skip extends VtCommand {
        @Parameters(paramLabel = "NODE", description = "Node name or ID")
        private String node;

        @Override
        protected int run(Session session) {
            String id = DescribeCommand.find(session, NodeCli.NODE, node).str("id");
            Doc response = session.change("POST", PATH + "/nodes/" + id + "/skip", null, "skipping node " + node);
            new Receipt(
                            "stopped waiting for node " + node,
                            "",
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next("status", "vt cluster recovery status")))
                    .print(session);
            return 0;
        }
    }
}
