package dev.vt.cli.node;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt nodes set-address NODE ADDRESS...}: replaces the node's underlay addresses. */
@Command(name = "set-address", description = "Set the IP addresses at which other machines reach a node")
@SuppressWarnings("NullAway.Init")
final class NodeSetAddressCommand extends VtCommand {
    @Parameters(index = "0", paramLabel = "NODE", description = "Node name or ID")
    private String id;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "ADDRESS",
            description = "IP address; gossip and probes use the first")
    private List<String> addresses;

    @Override
    protected int run(Session session) {
        Doc node = DescribeCommand.find(session, NodeCli.NODE, id);
        String name = node.str("name");
        Doc response = session.change(
                "PATCH",
                "/v1/nodes/" + node.str("id"),
                Map.of("underlay", addresses),
                "setting the address of node " + name);
        new Receipt(
                        "set the address of node " + name,
                        "",
                        response,
                        session.idempotencyKey(),
                        List.of(new Receipt.Next("check", "vt cluster doctor")))
                .print(session);
        return 0;
    }
}
