package dev.vt.cli.node;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt nodes rotate-key}: asks a node to generate a new WireGuard key. */
@Command(name = "rotate-key", description = "Rotate a node's WireGuard key without dropping connections")
@SuppressWarnings("NullAway.Init")
final class NodeRotateKeyCommand extends VtCommand {
    @Parameters(paramLabel = "NODE", description = "Node name or ID")
    private String id;

    @Override
    protected int run(Session session) {
        Doc node = DescribeCommand.find(session, NodeCli.NODE, id);
        Doc response = session.change(
                "POST",
                "/v1/nodes/" + node.str("id") + "/rotate-key",
                null,
                "rotating the key of node " + node.str("name"));
        new Receipt(
                        "node " + node.str("name") + " is rotating its key",
                        "",
                        response,
                        session.idempotencyKey(),
                        List.of(new Receipt.Next("matrix", "vt cluster overlay matrix")))
                .print(session);
        return 0;
    }
}
