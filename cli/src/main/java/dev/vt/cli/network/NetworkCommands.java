package dev.vt.cli.network;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt vms networks}: manages the networks that standalone VMs can join. */
final class NetworkCommands {
    private static final String PATH = "/v1/networks";

    private NetworkCommands() {}

    private static String vms(Session session, String network) {
        return PATH + "/"
                + Target.lookUp(session.api(), "network", network, PATH).str("id") + "/vms";
    }

    private static String vm(Session session, String vm) {
        return Target.lookUp(session.api(), "vm", vm, "/v1/vms").str("id");
    }

    private static void put(Map<String, Object> body, String name, @Nullable Object value) {
        if (value != null) {
            body.put(name, value);
        }
    }

    /** The flags for a network's addressing, which can be changed only while it has no VMs. */
    static final class AddressOptions {
        @Option(names = "--cidr6", paramLabel = "PREFIX", description = "IPv6 prefix, for example fd55::/64")
        private @Nullable String cidr6;

        @Option(names = "--cidr4", paramLabel = "PREFIX", description = "IPv4 prefix, for example 10.9.0.0/24")
        private @Nullable String cidr4;

        @Option(
                names = "--span",
                paramLabel = "SPAN",
                description = "Which VMs can reach each other: cluster (all) or node (those on the same node)")
        private @Nullable String span;

        @Option(
                names = "--mtu",
                paramLabel = "BYTES",
                description = "MTU: 1280 to 1350, or up to 9000 with --span node or --bridge")
        private @Nullable Integer mtu;

        @Option(
                names = "--bridge",
                paramLabel = "INTERFACE",
                description = "Connect the VMs to the LAN of this bridge or interface of the nodes, for example br0")
        private @Nullable String bridge;

        @Option(
                names = "--vlan",
                paramLabel = "ID",
                description = "802.1Q VLAN of a bridged network: 1 to 4094, or 0 for none")
        private @Nullable Integer vlan;

        private void add(Map<String, Object> body) {
            put(body, "bridge", bridge);
            put(body, "vlan", vlan);
            put(body, "cidr6", cidr6);
            put(body, "cidr4", cidr4);
            put(body, "span", span);
            put(body, "mtu", mtu);
        }
    }

    @Command(
            name = "create",
            description = "Create a VM network; by default it has a random local IPv6 prefix and no IPv4")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Unique network name")
        private String name;

        @Mixin
        private AddressOptions addressing;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>(Map.of("name", name));
            addressing.add(body);
            Doc response = session.change("POST", PATH, body, "creating network " + name);
            return Receipt.done(
                    session,
                    "created network " + name,
                    response,
                    new Receipt.Next("join", "vt vms networks join " + name + " VM"));
        }
    }

    @Command(name = "update", description = "Change a network; only its name can change while it has VMs")
    @SuppressWarnings("NullAway.Init")
    static final class Update extends VtCommand {
        @Parameters(paramLabel = "NETWORK", description = "Network name or ID")
        private String id;

        @Option(names = "--name", paramLabel = "NAME", description = "New name")
        private @Nullable String name;

        @Mixin
        private AddressOptions addressing;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            put(body, "name", name);
            addressing.add(body);
            if (body.isEmpty()) {
                throw usage("nothing to change: specify a flag such as --name or --cidr4");
            }
            Doc network = Target.lookUp(session.api(), "network", id, PATH);
            Doc response = session.change("PATCH", PATH + "/" + network.str("id"), body, "changing network " + id);
            return Receipt.done(
                    session,
                    "updated network " + id,
                    response,
                    new Receipt.Next("describe", "vt vms networks describe " + (name == null ? id : name)));
        }
    }

    @Command(name = "join", description = "Add a stopped VM to a network; it gets the interface at its next start")
    @SuppressWarnings("NullAway.Init")
    static final class Join extends VtCommand {
        @Parameters(index = "0", paramLabel = "NETWORK", description = "Network name or ID")
        private String network;

        @Parameters(index = "1", paramLabel = "VM", description = "VM name or ID")
        private String vm;

        @Option(
                names = "--ipv6",
                paramLabel = "ADDRESS",
                description = "IPv6 address of the VM (default: the next free one)")
        private @Nullable String ipv6;

        @Option(
                names = "--ipv4",
                paramLabel = "ADDRESS",
                description = "IPv4 address of the VM (default: the next free one)")
        private @Nullable String ipv4;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>(Map.of("vm_id", vm(session, vm)));
            put(body, "ipv6", ipv6);
            put(body, "ipv4", ipv4);
            Doc response = session.change("POST", vms(session, network), body, "adding " + vm + " to " + network);
            String note = response.str("resource.bridge").isEmpty()
                    ? ""
                    : "; it gets its address from the LAN, through cloud-init or a DHCP client of its own";
            return Receipt.done(
                    session,
                    vm + " joined " + network + note,
                    response,
                    new Receipt.Next("start", "vt vms start " + vm));
        }
    }

    @Command(name = "leave", description = "Remove a stopped VM from a network")
    @SuppressWarnings("NullAway.Init")
    static final class Leave extends VtCommand {
        @Parameters(index = "0", paramLabel = "NETWORK", description = "Network name or ID")
        private String network;

        @Parameters(index = "1", paramLabel = "VM", description = "VM name or ID")
        private String vm;

        @Override
        protected int run(Session session) {
            Doc response = session.change(
                    "DELETE",
                    vms(session, network) + "/" + vm(session, vm),
                    null,
                    "removing " + vm + " from " + network);
            return Receipt.done(
                    session,
                    vm + " left " + network,
                    response,
                    new Receipt.Next("describe", "vt vms networks describe " + network));
        }
    }
}
