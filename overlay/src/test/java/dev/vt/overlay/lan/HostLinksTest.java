package dev.vt.overlay.lan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.WorkloadSpec.Lan;
import dev.vt.kernel.Json;
import org.junit.jupiter.api.Test;

class HostLinksTest {
    private static final String LISTING = """
            [{"ifname": "lo", "link_type": "loopback", "flags": ["UP"], "mtu": 65536},
             {"ifname": "eth0", "link_type": "ether", "flags": ["UP"], "mtu": 1500, "master": "br0"},
             {"ifname": "eth1", "link_type": "ether", "flags": ["UP"], "mtu": 1500},
             {"ifname": "eth2", "link_type": "ether", "flags": [], "mtu": 1500},
             {"ifname": "br0", "link_type": "ether", "flags": ["UP"], "mtu": 9000,
              "linkinfo": {"info_kind": "bridge", "info_data": {"vlan_filtering": 1}}},
             {"ifname": "br7", "link_type": "ether", "flags": ["UP"], "mtu": 1500, "linkinfo": {"info_kind": "bridge"}},
             {"ifname": "eth1.7", "link": "eth1", "link_type": "ether", "flags": ["UP"], "mtu": 1500, "master": "br7",
              "linkinfo": {"info_kind": "vlan", "info_data": {"id": 7}}},
             {"ifname": "eth1.8", "link": "eth1", "link_type": "ether", "flags": ["UP"], "mtu": 1500,
              "linkinfo": {"info_kind": "vlan", "info_data": {"id": 8}}},
             {"ifname": "vb1", "ifalias": "vt node_1", "link_type": "ether", "flags": ["UP"], "mtu": 1500, "linkinfo": {"info_kind": "bridge"}}]
            """;
    private static final HostLinks HOST = HostLinks.parse(Json.parse(LISTING), true);

    @Test
    void theKindOfTheInterfaceDecidesTheAttachment() {
        assertThat(on("br0", 0)).isEqualTo(new Attachment.BridgePort("br0", 9000, 0));
        assertThat(on("br0", 20)).isEqualTo(new Attachment.BridgePort("br0", 9000, 20));
        assertThat(on("br7", 20)).isEqualTo(new Attachment.NewVlan("br7", 20));
        assertThat(on("eth1", 0)).isEqualTo(new Attachment.Macvlan("eth1"));
        assertThat(on("eth1", 20)).isEqualTo(new Attachment.NewVlan("eth1", 20));
    }

    @Test
    void aVlanDeviceOfTheHostIsShared() {
        assertThat(on("eth1", 7)).isEqualTo(new Attachment.BridgePort("br7", 1500, 0));
        assertThat(on("eth1", 8)).isEqualTo(new Attachment.Macvlan("eth1.8"));
    }

    @Test
    void anUnusableInterfaceIsRefusedWithItsCause() {
        assertThat(reason(on("br9", 0)))
                .isEqualTo("the node has no bridge or interface br9 (it has eth1, eth2, br0, br7, eth1.8)");
        assertThat(reason(on("vb1", 0))).contains("no bridge or interface vb1");
        assertThat(reason(on("eth0", 20))).contains("eth0 is a port of br0");
        assertThat(reason(on("eth2", 0))).contains("eth2 is down");
        assertThat(reason(HOST.attachment(new Lan("eth1", 0), 9000))).contains("MTU 1500");
        assertThat(reason(new HostLinks(HOST.links(), false).attachment(new Lan("eth1", 20), 1500)))
                .contains("802.1Q");
    }

    private static Attachment on(String name, int vlan) {
        return HOST.attachment(new Lan(name, vlan), 1500);
    }

    private static String reason(Attachment attachment) {
        return ((Attachment.Impossible) attachment).reason();
    }
}
