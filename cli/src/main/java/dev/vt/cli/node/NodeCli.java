package dev.vt.cli.node;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.core.Session;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers {@code vt nodes}, {@code vt edges} and {@code vt nodes tokens}. */
public final class NodeCli implements ResourceProvider {
    public static final ResourceType NODE = ResourceType.inCluster(
            "node",
            "/v1/nodes",
            Column.of("ID", "id"),
            Column.of("NAME", "name"),
            Column.optional("REGION", "region"),
            Column.of("STATE", "state"),
            Column.of("HEALTH", "health"),
            Column.of("ADDRESS", "overlay_ipv6"));

    public static final ResourceType EDGE = ResourceType.inCluster(
            "edge",
            "/v1/edges",
            Column.of("ID", "id"),
            Column.of("NAME", "name"),
            Column.optional("REGION", "region"),
            Column.of("STATE", "state"),
            Column.joined("ADDRESSES", "addresses"),
            Column.of("CONNECTED", "connected"));

    public static final ResourceType TOKEN = ResourceType.inCluster(
                    "token",
                    "/v1/enrollment-tokens",
                    Column.of("ID", "id"),
                    Column.of("KIND", "kind"),
                    Column.of("STATUS", "status"),
                    Column.time("EXPIRES", "expires_at"))
            .unnamed();

    /** Returns the ID of an existing node. */
    public static String id(Session session, String nameOrId) {
        return DescribeCommand.find(session, NODE, nameOrId).str("id");
    }

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(NODE, EDGE, TOKEN);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.CLUSTER)
                .addParent(
                        "nodes",
                        "Manage the machines that run VMs, their storage pools and enrollment tokens",
                        NodeCli::addNodesCommands)
                .alias("node");
        commands.in(HelpGroup.CLUSTER)
                .addParent("edges", "Manage the machines that accept external traffic", NodeCli::addEdgesCommands);
        commands.extend(
                "nodes",
                nodes -> nodes.addParent(
                        "tokens", "Manage the enrollment tokens with which machines join", NodeCli::addTokensCommands));
        commands.movedTo("nodes tokens", "tokens", "token");
    }

    private static void addNodesCommands(CommandSet nodes) {
        nodes.add("list", () -> new ListCommand(NODE));
        nodes.add("describe", () -> new DescribeCommand(NODE));
        nodes.add("drain", NodeDrainCommand::new)
                .example("Move the workloads off a node", "vt nodes drain node-1 --reason maintenance");
        nodes.add("activate", () -> new MachineStateCommand(NODE, "activate"));
        nodes.add("disable", () -> new MachineStateCommand(NODE, "disable"));
        nodes.add("revoke", () -> new MachineStateCommand(NODE, "revoke"));
        nodes.add("fence", () -> new MachineStateCommand(NODE, "fence"));
        nodes.add("label", NodeLabelCommand::new)
                .example("Set the label zone and remove the label gpu", "vt nodes label node-1 zone=a gpu-");
        nodes.add("set-address", NodeSetAddressCommand::new)
                .example("Use the node's new address", "vt nodes set-address node-1 192.0.2.7");
        nodes.add("rotate-key", NodeRotateKeyCommand::new);
        nodes.add("delete", NodeDeleteCommand::new);
        nodes.add("impact", NodeImpactCommand::new);
        nodes.add("restore", NodeRestoreCommand::new)
                .example("Bring back the data of a destroyed machine", "vt nodes restore node-1");
    }

    private static void addEdgesCommands(CommandSet edges) {
        edges.add("list", () -> new ListCommand(EDGE));
        edges.add("describe", () -> new DescribeCommand(EDGE));
        edges.add("drain", () -> new MachineStateCommand(EDGE, "drain"));
        edges.add("activate", () -> new MachineStateCommand(EDGE, "activate"));
        edges.add("disable", () -> new MachineStateCommand(EDGE, "disable"));
        edges.add("revoke", () -> new MachineStateCommand(EDGE, "revoke"));
    }

    private static void addTokensCommands(CommandSet tokens) {
        tokens.add("list", () -> new ListCommand(TOKEN)).summary("List enrollment tokens");
        tokens.add("describe", () -> new DescribeCommand(TOKEN)).summary("Show the details of an enrollment token");
        tokens.add("create", TokenCreateCommand::new)
                .example("Create a token for a new node", "vt nodes tokens create --kind node --label zone=a");
        tokens.renamed("delete", "revoke");
        tokens.add("revoke", () -> new DeleteCommand(TOKEN)).summary("Revoke an enrollment token");
    }
}
