package dev.vt.overlay.lan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vt.api.node.WorkloadSpec.Lan;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.filter.FilterScope;
import dev.vt.overlay.filter.TapGuard;
import dev.vt.runtime.host.NetworkNamespace;
import dev.vt.testkit.host.TestHosts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests bridged networks with real frames. A veth pair replaces the tap. The VLAN tests need a kernel with 802.1Q. */
@Tag("slow")
class LanPortsTest {
    private static final int NODE = 1;
    private static final int PEER = 2;
    private static final int VM = 3;
    private static final String MAC = "02:00:00:00:00:03";
    private static final String NODE_MAC = "fa:00:00:00:00:01";
    private static final String PEER_UNTAGGED = "10.9.0.2";
    private static final String PEER_TAGGED = "10.9.0.20";

    private final TestHosts hosts = new TestHosts("vto-lan", 3);
    private final NetworkNamespace node = new NetworkNamespace(hosts.host(NODE));
    private final TapGuard guard = new TapGuard(node, FilterScope.of("node_1"));
    private final LanPorts ports = new LanPorts(node, "node_1", guard);

    @AfterEach
    void removeHosts() {
        hosts.close();
    }

    @Test
    void aVmOnAnInterfaceReachesTheLan() {
        connect("eth0", 0);

        assertThat(reaches(VM, PEER_UNTAGGED)).isTrue();
        assertThat(reaches(PEER, "fd99::33")).isTrue();
        assertThat(reaches(PEER, hosts.address(NODE))).isTrue();
    }

    @Test
    void aVmOnABridgeChangesNeitherItsAddressNorItsMtu() {
        bridge("");
        sh(NODE, "ip link set eth0 mtu 9000");
        connect("br0", 0);

        assertThat(reaches(VM, PEER_UNTAGGED)).isTrue();
        assertThat(reaches(VM, hosts.address(NODE))).isTrue();
        assertThat(sh(NODE, "cat /sys/class/net/br0/address /sys/class/net/br0/mtu"))
                .isEqualTo(NODE_MAC + "\n9000\n");
    }

    @Test
    void aVmCanUseNeitherAnotherMacNorTheAddressesOfTheCluster() {
        connect("eth0", 0);
        sh(PEER, "ip addr add fd77::2/64 dev eth0 nodad");
        sh(VM, "ip addr add fd77::3/64 dev eth1 nodad");

        assertThat(reaches(VM, "fd77::2")).isFalse();
        assertThat(reaches(VM, PEER_UNTAGGED)).isTrue();
        sh(VM, "ip link set eth1 address 02:00:00:00:00:04");
        assertThat(reaches(VM, PEER_UNTAGGED)).isFalse();
        assertThat(guard.spoofed()).isPositive();
    }

    @Test
    void aVlanOnAnInterfaceExcludesTheHostAndIsRemovedAfterUse() {
        addVlanToPeer();
        sh(NODE, "ip addr add 10.9.0.1/24 dev eth0");
        connect("eth0", 20);

        assertOnlyInVlan();
        sh(PEER, "ip route add 10.9.0.1 dev eth0.20");
        assertThat(reaches(PEER, "10.9.0.1")).isFalse();
        ports.removeUnusedVlans();
        assertThat(sh(NODE, "ip link show type vlan")).isNotEmpty();
        sh(NODE, "ip link del mv1");
        ports.removeUnusedVlans();
        assertThat(sh(NODE, "ip link show type vlan")).isEmpty();
    }

    @Test
    void aVlanWorksOnABridgeThatIgnoresVlans() {
        addVlanToPeer();
        bridge("");
        connect("br0", 20);

        assertOnlyInVlan();
    }

    @Test
    void aVlanWorksOnABridgeThatFiltersVlans() {
        addVlanToPeer();
        bridge("vlan_filtering 1");
        sh(NODE, "bridge vlan add dev eth0 vid 20");
        connect("br0", 20);

        assertOnlyInVlan();
    }

    private void assertOnlyInVlan() {
        assertThat(reaches(VM, PEER_TAGGED)).isTrue();
        assertThat(reaches(VM, hosts.address(PEER))).isFalse();
        assertThat(reaches(PEER, hosts.address(NODE))).isTrue();
    }

    private void addVlanToPeer() {
        assumeTrue(LanPorts.links(node).vlanDevices(), "the kernel lacks 802.1Q");
        sh(
                PEER,
                "ip link add link eth0 name eth0.20 up type vlan id 20; ip addr add " + PEER_TAGGED
                        + "/24 dev eth0.20");
    }

    private void bridge(String options) {
        sh(NODE, """
                ip link add br0 type bridge %s; ip addr flush dev eth0; ip link set eth0 address %s master br0
                ip addr add %s/64 dev br0 nodad; ip link set br0 up""".formatted(options, NODE_MAC, hosts.address(NODE)));
    }

    private void connect(String name, int vlan) {
        sh(PEER, "ip addr add " + PEER_UNTAGGED + "/24 dev eth0 metric 9");
        sh(NODE, "ip link add tap1 type veth peer name eth1 address " + MAC + " netns " + hosts.host(VM));
        ports.connect(new LanPorts.Port("tap1", "mv1", MAC, 1500, new Lan(name, vlan)), Subnet.parse("fd77::/64"));
        sh(
                VM,
                "ip link del eth0; ip link set eth1 up; ip addr add 10.9.0.3/24 dev eth1; ip addr add fd99::33/64 dev eth1 nodad");
    }

    private String sh(int host, String script) {
        return hosts.run(host, "sh", "-ec", script);
    }

    private boolean reaches(int from, String to) {
        return sh(from, "ping -c 1 -w 3 " + to + " >/dev/null && echo yes || true")
                .contains("yes");
    }
}
