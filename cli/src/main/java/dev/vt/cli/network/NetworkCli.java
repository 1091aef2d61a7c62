package dev.vt.cli.network;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers the commands for network policy, addressing, VM networks and the overlay. */
public final class NetworkCli implements ResourceProvider {
    public static final ResourceType NETWORK_POLICY = ResourceType.inEnv(
                    "network-policy",
                    Column.of("ID", "id"),
                    Column.of("FROM", "from_env_id"),
                    Column.of("TO", "to_env_id"),
                    Column.of("PORT", "port"),
                    Column.time("CREATED", "created_at"))
            .unnamed();

    public static final ResourceType NETWORK = ResourceType.inCluster(
            "network",
            "/v1/networks",
            Column.of("ID", "id"),
            Column.of("NAME", "name"),
            Column.of("IPV6", "cidr6"),
            Column.of("IPV4", "cidr4"),
            Column.of("SPAN", "span"),
            new Column(
                    "BRIDGE",
                    doc -> doc.str("bridge") + (doc.str("vlan").isEmpty() ? "" : " (VLAN " + doc.str("vlan") + ")")),
            new Column("VMS", doc -> Integer.toString(doc.list("vms").size())));

    public static final ResourceType IPAM = ResourceType.inCluster(
                    "ipam",
                    "/v1/ipam",
                    Column.of("ADDRESS", "address"),
                    Column.of("STATE", "state"),
                    Column.of("OWNER", "owner_id"),
                    Column.of("NODE", "node_id"),
                    Column.time("SINCE", "allocated_at"),
                    Column.time("UNTIL", "released_at"))
            .namedBy(doc -> List.of(doc.str("address")))
            .ownedBy("org", "env");

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(NETWORK_POLICY, NETWORK, IPAM);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.extend(
                "envs",
                envs -> envs.addParent(
                        "network-policies",
                        "Allow connections between environments",
                        NetworkCli::addNetworkPoliciesCommands));
        commands.movedTo("envs network-policies", "network-policies", "network-policy");
        commands.extend(
                "envs",
                envs -> envs.addParent(
                        "egress", "Control the outbound traffic of an environment", NetworkCli::addEgressCommands));
        commands.movedTo("envs egress", "egress");
        commands.extend(
                "envs",
                envs -> envs.addParent(
                        "ipv4", "Manage the IPv4 address of an environment", NetworkCli::addIpv4Commands));
        commands.movedTo("envs ipv4", "ipv4");
        commands.in(HelpGroup.NETWORKING)
                .add("explain-path", ExplainPathCommand::new)
                .example(
                        "Check whether an edge can reach an instance's port",
                        "vt explain-path edge inst_01k9ejze95es8r65rzyjka792g 8080");
        commands.extend(
                "vms",
                vms -> vms.addParent(
                        "networks", "Manage private and bridged networks for VMs", NetworkCli::addNetworksCommands));
        commands.movedTo("vms networks", "networks", "network");
        commands.extend(
                "cluster",
                cluster -> cluster.addParent(
                        "overlay", "Inspect the overlay network between nodes", NetworkCli::addOverlayCommands));
        commands.movedTo("cluster overlay", "overlay");
        commands.extend(
                "cluster",
                cluster -> cluster.addParent(
                        "ipam", "Inspect and reclaim overlay addresses", NetworkCli::addIpamCommands));
        commands.movedTo("cluster ipam", "ipam");
    }

    private static void addNetworkPoliciesCommands(CommandSet networkPolicies) {
        networkPolicies.add("list", () -> new ListCommand(NETWORK_POLICY));
        networkPolicies.add("describe", () -> new DescribeCommand(NETWORK_POLICY));
        networkPolicies
                .add("create", NetworkPolicyCreateCommand::new)
                .example(
                        "Let the shop connect to the database",
                        "vt envs network-policies create --app db --env prod --from shop/prod --port 5432");
        networkPolicies
                .add("delete", () -> new DeleteCommand(NETWORK_POLICY))
                .summary("Delete a network policy and close the connections that it allowed");
    }

    private static void addEgressCommands(CommandSet egress) {
        egress.add("show", EgressCommands.Show::new);
        egress.add("set", EgressCommands.SetMode::new)
                .example(
                        "Allow the internet, including IPv4 destinations",
                        "vt envs egress set internet --ipv4 --env prod")
                .example(
                        "Allow only one prefix and port",
                        "vt envs egress set list --allow '[2001:db8::/32]:443' --env prod");
    }

    private static void addIpv4Commands(CommandSet ipv4) {
        ipv4.add("status", Ipv4Commands.Status::new);
        ipv4.add("enable", Ipv4Commands.Enable::new);
        ipv4.add("disable", Ipv4Commands.Disable::new);
    }

    private static void addNetworksCommands(CommandSet networks) {
        networks.add("list", () -> new ListCommand(NETWORK));
        networks.add("describe", () -> new DescribeCommand(NETWORK));
        networks.add("create", NetworkCommands.Create::new)
                .example("Create a network with IPv4 addresses", "vt vms networks create backend --cidr4 10.9.0.0/24")
                .example(
                        "Bridge a network to VLAN 20 of the nodes' LAN",
                        "vt vms networks create office --bridge br0 --vlan 20");
        networks.add("update", NetworkCommands.Update::new);
        networks.add("join", NetworkCommands.Join::new)
                .example("Add the VM db to the network backend", "vt vms networks join backend db");
        networks.add("leave", NetworkCommands.Leave::new);
        networks.add("delete", () -> new DeleteCommand(NETWORK)).summary("Delete a network that has no VMs");
    }

    private static void addOverlayCommands(CommandSet overlay) {
        overlay.add("matrix", OverlayMatrixCommand::new);
    }

    private static void addIpamCommands(CommandSet ipam) {
        ipam.add("list", () -> new ListCommand(IPAM)).summary("List the addresses that are allocated or in cooldown");
        ipam.add("describe", () -> new DescribeCommand(IPAM))
                .summary("Show the owner and allocation time of an address");
        ipam.add("leaks", IpamCommands.Leaks::new);
        ipam.add("reclaim", IpamCommands.Reclaim::new);
    }
}
