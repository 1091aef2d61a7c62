package dev.vt.overlay.segment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.NodeNetwork.Segment;
import dev.vt.api.node.NodeNetwork.Station;
import dev.vt.overlay.filter.FilterScope;
import dev.vt.overlay.filter.TapGuard;
import dev.vt.runtime.host.NetworkNamespace;
import dev.vt.testkit.host.TestHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests VM networks with real frames. Hosts 1 and 2 are nodes. Each other host acts as a VM whose {@code eth1} is a
 * port of a network on one of them.
 */
@Tag("slow")
class SegmentsTest {
    private static final String RED = "net_red";
    private static final String BLUE = "net_blue";

    /** @param host the host that acts as the VM */
    private record Vm(int host, int node, String networkId, int number) {
        String mac() {
            return "02:00:00:00:00:0" + host;
        }

        String ipv6() {
            return "fd55::" + number;
        }

        String ipv4() {
            return "10.9.0." + number;
        }
    }

    private static final List<Vm> VMS =
            List.of(new Vm(3, 1, RED, 1), new Vm(4, 2, RED, 2), new Vm(5, 1, BLUE, 1), new Vm(6, 2, BLUE, 2));

    private final Map<Integer, Segments> nodes = new TreeMap<>();

    @Test
    void networksWithEqualAddressesExchangeNoFrame() {
        try (TestHosts hosts = new TestHosts("vto-sg", 6)) {
            apply(hosts, VMS);
            VMS.forEach(vm -> join(hosts, vm));
            // Both networks use these addresses, so the responder identifies the network.
            for (Vm vm : VMS) {
                Vm other = VMS.stream()
                        .filter(each -> each.networkId().equals(vm.networkId()) && !each.equals(vm))
                        .findFirst()
                        .orElseThrow();
                assertThat(reaches(hosts, vm, other.ipv6())).isTrue();
                assertThat(reaches(hosts, vm, other.ipv4())).isTrue();
                assertThat(hosts.run(vm.host(), "ip", "neigh", "show", "dev", "eth1"))
                        .contains(other.ipv6() + " lladdr " + other.mac())
                        .contains(other.ipv4() + " lladdr " + other.mac());
            }

            // Addresses outside the plan are unreachable, and so is the host, even by frames addressed to the bridge.
            Vm red = VMS.getFirst();
            assertThat(reaches(hosts, red, "fd55::3")).isFalse();
            String bridge = Segments.bridge("node_1", RED);
            String mac =
                    hosts.run(1, "cat", "/sys/class/net/" + bridge + "/address").strip();
            hosts.run(red.host(), "ip", "-6", "neigh", "replace", "fd99::1", "lladdr", mac, "dev", "eth1");
            hosts.run(red.host(), "ip", "-6", "route", "replace", "fd99::1/128", "dev", "eth1", "src", red.ipv6());
            hosts.run(1, "ip", "-6", "route", "replace", red.ipv6() + "/128", "dev", bridge);
            assertThat(reaches(hosts, red, "fd99::1")).isFalse();

            // A VM can neither use nor advertise another VM's address.
            hosts.run(red.host(), "ip", "-6", "addr", "add", "fd55::9/64", "dev", "eth1", "nodad");
            hosts.run(red.host(), "ip", "addr", "add", "10.9.0.9/24", "dev", "eth1");
            assertThat(reaches(hosts, red, "fd55::2", "-I", "fd55::9")).isFalse();
            assertThat(reaches(hosts, red, "10.9.0.2", "-I", "10.9.0.9")).isFalse();
            assertThat(new TapGuard(node(hosts, 1), FilterScope.of("node_1")).spoofed())
                    .isPositive();

            // A VM that leaves becomes unreachable, and applying the plan again changes nothing.
            apply(hosts, VMS.subList(0, 1));
            assertThat(reaches(hosts, red, "fd55::2")).isFalse();
            assertThat(bridges(hosts, 1)).hasSize(1);
            assertThat(bridges(hosts, 2)).isEmpty();
            apply(hosts, VMS);
            nodes.values().forEach(Segments::remove);
            assertThat(bridges(hosts, 1)).isEmpty();
        }
    }

    @Test
    void aNetworkOfOneNodeEndsThere() {
        try (TestHosts hosts = new TestHosts("vto-so", 5)) {
            Vm first = new Vm(3, 1, RED, 1);
            Vm besides = new Vm(4, 1, RED, 2);
            Vm elsewhere = new Vm(5, 2, RED, 3);
            for (int node = 1; node <= 2; node++) {
                TapGuard guard = new TapGuard(node(hosts, node), FilterScope.of("node_" + node));
                Segments segments = new Segments(node(hosts, node), "node_" + node, guard);
                segments.apply(List.of(Segment.ofOneNode(RED, 1350)), hosts.address(node));
                segments.forget();
                segments.apply(List.of(Segment.ofOneNode(RED, 1350)), hosts.address(node));
                assertThat(bridges(hosts, node)).hasSize(1);
                assertThat(hosts.run(node, "ip", "-o", "link", "show", "type", "vxlan"))
                        .isEmpty();
            }
            List.of(first, besides, elsewhere).forEach(vm -> join(hosts, vm));

            assertThat(reaches(hosts, first, besides.ipv6())).isTrue();
            assertThat(reaches(hosts, first, besides.ipv4())).isTrue();
            assertThat(reaches(hosts, first, elsewhere.ipv6())).isFalse();
        }
    }

    @Test
    void externalChangesToTheSegmentAreRepaired() {
        try (TestHosts hosts = new TestHosts("vto-sr", 2)) {
            List<Vm> vms = VMS.subList(0, 2);
            apply(hosts, vms);
            String tunnel = Segments.bridge("node_1", RED).replace("vb", "vx");
            String before = stations(hosts, tunnel);
            assertThat(before).contains("fd99::2", "fd55::2", "10.9.0.2");
            hosts.run(1, "bridge", "fdb", "del", vms.get(1).mac(), "dev", tunnel, "self");
            hosts.run(1, "ip", "neigh", "del", "10.9.0.2", "dev", tunnel);
            hosts.run(1, "ip", "neigh", "add", "fd55::7", "lladdr", "02:00:00:00:00:07", "dev", tunnel);

            Objects.requireNonNull(nodes.get(1)).forget();
            apply(hosts, vms);

            assertThat(stations(hosts, tunnel)).isEqualTo(before);
        }
    }

    private static String stations(TestHosts hosts, String tunnel) {
        return hosts.run(1, "bridge", "fdb", "show", "dev", tunnel)
                        .lines()
                        .filter(line -> line.contains("dst"))
                        .toList()
                + hosts.run(1, "ip", "neigh", "show", "dev", tunnel)
                        .lines()
                        .sorted()
                        .toList()
                        .toString();
    }

    private static NetworkNamespace node(TestHosts hosts, int node) {
        return new NetworkNamespace(hosts.host(node));
    }

    private static List<String> bridges(TestHosts hosts, int node) {
        return hosts.run(node, "ip", "-o", "link", "show", "type", "bridge")
                .lines()
                .toList();
    }

    private static boolean reaches(TestHosts hosts, Vm from, String to, String... more) {
        List<String> ping = new ArrayList<>(List.of("ping", "-c", "1", "-W", "1"));
        ping.addAll(List.of(more));
        ping.add(to);
        try {
            hosts.run(from.host(), ping.toArray(String[]::new));
            return true;
        } catch (IllegalStateException silent) {
            return false;
        }
    }

    /** Applies each node's plan for these VMs. */
    private void apply(TestHosts hosts, List<Vm> vms) {
        for (int node = 1; node <= 2; node++) {
            int here = node;
            String id = "node_" + node;
            List<Segment> segments = new ArrayList<>();
            for (String network : List.of(BLUE, RED)) {
                if (vms.stream()
                        .anyMatch(vm -> vm.node() == here && vm.networkId().equals(network))) {
                    segments.add(new Segment(
                            network,
                            network.equals(RED) ? 1 : 2,
                            1350,
                            vms.stream()
                                    .filter(vm ->
                                            vm.node() != here && vm.networkId().equals(network))
                                    .map(vm -> new Station(
                                            vm.mac(), hosts.address(vm.node()), List.of(vm.ipv6(), vm.ipv4())))
                                    .toList()));
                }
            }
            nodes.computeIfAbsent(
                            node,
                            n -> new Segments(
                                    node(hosts, here), id, new TapGuard(node(hosts, here), FilterScope.of(id))))
                    .apply(segments, hosts.address(node));
        }
    }

    private static void join(TestHosts hosts, Vm vm) {
        String port = "port" + vm.host();
        hosts.run(
                vm.node(),
                "ip",
                "link",
                "add",
                port,
                "type",
                "veth",
                "peer",
                "name",
                "eth1",
                "netns",
                hosts.host(vm.host()));
        String id = "node_" + vm.node();
        new TapGuard(node(hosts, vm.node()), FilterScope.of(id)).guard(port, vm.mac(), vm.ipv6(), vm.ipv4());
        hosts.run(vm.node(), "ip", "link", "set", port, "master", Segments.bridge(id, vm.networkId()), "up");
        hosts.run(vm.host(), "ip", "link", "set", "eth1", "address", vm.mac(), "mtu", "1350", "up");
        hosts.run(vm.host(), "ip", "-6", "addr", "add", vm.ipv6() + "/64", "dev", "eth1", "nodad");
        hosts.run(vm.host(), "ip", "addr", "add", vm.ipv4() + "/24", "dev", "eth1");
    }
}
