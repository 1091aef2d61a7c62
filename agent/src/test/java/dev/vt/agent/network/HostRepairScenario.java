package dev.vt.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.plan.NodeConditions;
import dev.vt.agent.sleep.HoldingTap;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.os.NetlinkWatch;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.segment.Segments;
import dev.vt.runtime.VmDriver.NetworkDevice;
import dev.vt.runtime.host.NetworkNamespace;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.LoggerFactory;

/** Damages a node's network as other programs do, and requires that one repair brings back the same configuration. */
final class HostRepairScenario {
    private static final String NODE = "node_0000000000n";
    private static final String VM = "vm_0000000000a";
    private static final String NAMES = "table=vt_0000000000n tap=vt0000000000a translator=vn0000000000n segment="
            + Segments.bridge(NODE, "net_a") + "\n";
    private static final String LAN_BRIDGE = "ip link add br0 up type bridge";
    private static final String LAN_INTERFACE = "ip link add lan1 up type veth peer name lan1p";
    /** Omits what differs after any recreation: the order of chains, device numbers, and automatic addresses. */
    private static final String DUMP = """
            for family in inet netdev; do nft -s list table $family $table; done | grep .
            ip -o addr | cut -d' ' -f2- | grep -v 'fe80::.*:'
            ip route show table all proto boot | sed 's/ linkdown//'
            ip rule
            ip neigh show nud permanent
            ip -o link show up | sed -E 's/^[0-9]+: //; s/<.*>//; s/state [A-Z]+//; s/link.ether.*//'
            cd /proc/sys/net
            grep . ipv4/ip_forward ipv6/conf/all/forwarding ipv6/conf/*/accept_ra ipv4/conf/*/proxy_arp ipv4/conf/*/rp_filter
            """;

    private static final NodeNetwork PLAN = new NodeNetwork(
            "fd00::/64",
            "fd00::1",
            "fd00:0:0:0:101::/80",
            new NodeNetwork.Settings(51820, 1420, 5, 3, 6, 5, 2, 10_000, 500),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of("192.0.2.1"),
            null,
            List.of(new NodeNetwork.Segment(
                    "net_a",
                    7,
                    1350,
                    List.of(new NodeNetwork.Station("02:00:00:00:00:09", "fd00::2", List.of("fd55::9"))))));
    private static final WorkloadSpec.Network GUEST = new WorkloadSpec.Network(
            "fd00:0:0:0:101::1",
            "fe80::1",
            1420,
            List.of(),
            List.of(),
            List.of(),
            List.of(
                    new WorkloadSpec.Joined("net_a", "02:00:00:00:00:0a", 1350, "fd55::1/64", "10.9.0.1/24"),
                    new WorkloadSpec.Joined(
                            "net_b", "02:00:00:00:00:0b", 1500, "", null, new WorkloadSpec.Lan("br0", 0)),
                    new WorkloadSpec.Joined(
                            "net_c", "02:00:00:00:00:0c", 1500, "", null, new WorkloadSpec.Lan("lan1", 0))));

    private final NetworkNamespace host;
    private final Path runDir;
    private final NodeConditions conditions = new NodeConditions();
    private final HoldingTap sleeping = new HoldingTap(NODE);
    private HostNetwork network;
    private List<String> intact = List.of();

    private HostRepairScenario(NetworkNamespace host, Path runDir) {
        this.host = host;
        this.runDir = runDir;
        sh(LAN_BRIDGE + "; " + LAN_INTERFACE);
        this.network = startAgent();
    }

    /** Takes the name of the namespace in which it runs, and a directory. */
    public static void main(String[] args) {
        try {
            HostRepairScenario scenario = new HostRepairScenario(new NetworkNamespace(args[0]), Path.of(args[1]));
            scenario.connectGuests();
            scenario.tables();
            scenario.routing();
            scenario.devices();
            scenario.failures();
            scenario.agentRestarts();
            scenario.iptables();
            scenario.removedGuests();
        } catch (Exception | AssertionError e) {
            LoggerFactory.getLogger(HostRepairScenario.class).error("scenario failed", e);
            System.exit(1);
        }
        System.exit(0);
    }

    private HostNetwork startAgent() {
        HostNetwork started = new HostNetwork(NODE, Optional.empty(), "unused", runDir, List.of(), () -> 1, conditions);
        started.prepareHost(Optional.of(PLAN.address()));
        started.apply(PLAN, 1);
        return started;
    }

    private void connectGuests() throws Exception {
        network.guests().attach(VM, GUEST, NetworkDevice.TAP, OptionalInt.of(0));
        network.guests().open(VM, GUEST);
        WorkloadSpec instance = Workloads.of("inst_0000000000b").spec();
        network.guests().standBy("standby_0000000000c", OptionalInt.of(0));
        network.guests().takeOver("standby_0000000000c", instance.instanceId(), instance.network());
        network.guests().standBy("standby_0000000000d", OptionalInt.of(0));
        sleeping.hold(instance, _ -> {});
        intact = dump();
        expectRepair("true");
        assertThat(conditions.active()).isEmpty();
    }

    private void tables() throws Exception {
        try (NetlinkWatch ruleset = NetlinkWatch.nftables()) {
            expectRepair("true");
            assertThat(ruleset.takeChanged()).as("an inspection writes nothing").isFalse();
            sh("nft flush ruleset");
            assertThat(ruleset.takeChanged()).isTrue();
            assertThat(ruleset.takeChanged()).isFalse();
        }
        expectRepair("true", "packet_filter", "anti_spoofing");
        expectRepair("nft flush table inet $table", "packet_filter");
        expectRepair("nft insert rule inet $table forward accept", "packet_filter");
        expectRepair("nft flush set inet $table underlay4", "packet_filter");
        expectRepair("nft add table inet $table '{ flags dormant; }'", "packet_filter");
        expectRepair("nft flush table netdev $table", "anti_spoofing");
        expectRepair("nft insert rule netdev $table $tap accept", "anti_spoofing");
        expectRepair("nft add table netdev $table '{ flags dormant; }'", "anti_spoofing");
        sh("nft add element inet $table flows '{ lo }'");
        assertThat(repair()).as("traffic fills the dynamic sets").isEmpty();
        sh("nft flush set inet $table flows");
    }

    private void routing() throws Exception {
        try (HostChanges changes = new HostChanges()) {
            sh("sysctl -w net.ipv4.ip_forward=0");
            assertThat(changes.take()).isTrue();
        }
        expectRepair("sysctl -w net.ipv6.conf.all.forwarding=0 net.ipv6.conf.lan1.accept_ra=1", "routing");
        expectRepair(
                "sysctl -w net.ipv4.conf.$translator.rp_filter=1 net.ipv4.conf.$tap.proxy_arp=0",
                "routing",
                "guest_links");
        expectRepair(
                "ip rule del priority 4600; ip -6 addr flush dev lo scope global; ip addr del " + Ipv4Addresses.GATEWAY
                        + "/32 dev lo",
                "routing");
        expectRepair(
                "ip route flush proto boot; ip -6 route flush proto boot", "routing", "guest_links", "sleep_routes");
    }

    private void devices() throws Exception {
        expectRepair("ip link set $tap down group 0; ip addr flush dev $tap", "guest_links");
        expectRepair("ip link del $translator", "translator");
        expectRepair("ip link del $segment", "vm_networks", "guest_links", "routing");
        expectRepair("ip link del lan1; " + LAN_INTERFACE, "guest_links");
    }

    private void failures() throws Exception {
        expectFailure("ip link del br0", "could not connect " + VM + " to its LAN");
        expectRepair(LAN_BRIDGE, "guest_links");
        expectFailure(
                "sysctl -w net.ipv6.conf.lo.disable_ipv6=1", "could not set address fd00::1 on lo: IPv6 is disabled");
        expectRepair("sysctl -w net.ipv6.conf.lo.disable_ipv6=0", "routing");
    }

    private void agentRestarts() throws Exception {
        restartAgent("true");
        adopt();
        expectRepair("true");
        assertThat(conditions.active()).isEmpty();

        restartAgent("nft insert rule netdev $table $tap accept");
        adopt();
        expectRepair("true");

        restartAgent("nft flush ruleset; ip -6 route flush dev $tap proto boot");
        expectFailure("true", "has no anti-spoofing rules and its guest is unknown");
        adopt();
        expectRepair("true", "anti_spoofing", "guest_links");
    }

    private void restartAgent(String meanwhile) {
        network.close();
        sh(meanwhile);
        network = startAgent();
    }

    private void adopt() {
        network.guests().adopt(VM, GUEST);
        network.guests()
                .adopt(
                        "inst_0000000000b",
                        Workloads.of("inst_0000000000b").spec().network());
    }

    private void iptables() throws Exception {
        for (String program : List.of("iptables-nft", "iptables-legacy")) {
            expectRepair(program + " -P FORWARD DROP", "iptables");
            expectRepair(program + " -I INPUT -s 100.64.0.0/10 -j DROP", "iptables");
            assertThat(sh(program + " -S INPUT").lines())
                    .containsExactly(
                            "-P INPUT ACCEPT", "-A INPUT -j vt_0000000000n_input", "-A INPUT -s 100.64.0.0/10 -j DROP");
            expectRepair(program + " -N vt_other_input; " + program + " -I INPUT -j vt_other_input");
        }
    }

    /** A container's device disappears before the agent detaches it. */
    private void removedGuests() throws Exception {
        network.guests().detach(VM);
        sleeping.release("inst_0000000000b");
        sh("ip link del vt0000000000b; nft delete table netdev $table");
        assertThat(repair()).containsExactly("anti_spoofing");
        assertThat(sh("nft list table netdev $table; ip -6 route")).doesNotContain("0000000000a", "0000000000b", "vz0");
        assertThat(conditions.active()).containsOnlyKeys(NetworkRepairs.REPAIRED);
    }

    private void expectRepair(String damage, String... parts) throws InterruptedException {
        sh(damage);
        List<String> repaired = repair();
        assertThat(conditions.active()).as(damage).doesNotContainKey(NetworkRepairs.FAILED);
        assertThat(repaired).as(damage).containsExactlyInAnyOrder(parts);
        repaired.forEach(part ->
                assertThat(conditions.active().get(NetworkRepairs.REPAIRED)).contains(part));
        assertThat(dump()).as(damage).containsExactlyInAnyOrderElementsOf(intact);
        assertThat(repair()).as("second inspection after: %s", damage).isEmpty();
    }

    private void expectFailure(String damage, String cause) throws InterruptedException {
        sh(damage);
        repair();
        assertThat(conditions.active().get(NetworkRepairs.FAILED)).contains(cause);
    }

    /** Returns the parts whose counter has increased. */
    private List<String> repair() throws InterruptedException {
        Map<String, Long> before = network.repairCounts();
        network.repair(sleeping);
        return network.repairCounts().entrySet().stream()
                .filter(count -> !before.entrySet().contains(count))
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<String> dump() {
        return sh(DUMP).lines().toList();
    }

    private String sh(String script) {
        return host.run("sh", "-ec", NAMES + script);
    }
}
