package dev.vt.overlay.filter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.Member;
import dev.vt.kernel.HostFirewalls;
import dev.vt.overlay.Networks;
import dev.vt.overlay.translate.Uplink;
import dev.vt.runtime.host.NetworkNamespace;
import dev.vt.testkit.host.TestHosts;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends real packets through a node that also has another firewall. Host 1 is the node, and host 2 the outside. */
@Tag("slow")
@Tag("matrix")
class HostFirewallPacketsTest {
    private static final FilterScope SCOPE = FilterScope.of("node_01k9zj3v8q7h2m4n5p6r7s8t9v");
    private static final String OWN = "fd00:0:0:0:101::1";
    private static final String NEIGHBOUR = "fd00:0:0:0:101::2";
    private static final String STRANGER = "fd00:0:0:0:101::3";
    private static final String RESOLVER = "fd00:0:0:0:1::53";
    private static final String OUTSIDE = "2001:db8::1";
    private static final List<String> ALLOWED = List.of(NEIGHBOUR + "|80", RESOLVER + "|53", OUTSIDE + "|80");

    private final TestHosts hosts = new TestHosts("vto-fw", 2);
    private final TcpProbe probe = new TcpProbe();
    private final NetworkNamespace node = new NetworkNamespace(hosts.host(1));
    private final IptablesExemption exemption = new IptablesExemption(node, SCOPE);

    @BeforeEach
    void wire() throws Exception {
        node.run("sysctl", "-qw", "net.ipv6.conf.all.forwarding=1");
        node.run("ip", "-6", "addr", "add", RESOLVER + "/128", "dev", "lo", "nodad");
        node.run("ip", "-6", "route", "add", "default", "via", hosts.address(2));
        hosts.run(2, "ip", "-6", "addr", "add", OUTSIDE + "/128", "dev", "lo", "nodad");
        hosts.addGuest(1, "g1", OWN, SCOPE.group());
        hosts.addGuest(1, "g2", NEIGHBOUR, SCOPE.group());
        hosts.addGuest(1, "g3", STRANGER, SCOPE.group());
        probe.listen(hosts.command(1), 53, 80);
        probe.listen(hosts.command(2), 80);
        probe.listen(hosts.guestCommand("g2"), 80);
        probe.listen(hosts.guestCommand("g3"), 80);
        List<Environment> environments = List.of(
                new Environment("env_a", "a.app.org", true, true, List.of(member(OWN), member(NEIGHBOUR))),
                new Environment("env_b", "b.app.org", true, true, List.of(member(STRANGER))));
        new PacketFilter(node, SCOPE, List.of()).apply(Networks.of(environments, List.of()), Uplink.BOTH, 1);
        assertThat(reached()).containsExactlyInAnyOrderElementsOf(ALLOWED);
    }

    @AfterEach
    void unwire() {
        probe.close();
        hosts.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nft", "legacy"})
    void instancesPassAnIptablesFirewallAndStayIsolated(String variant) throws Exception {
        String program = "ip6tables-" + variant;
        node.run(program, "-A", "INPUT", "-p", "ipv6-icmp", "-j", "ACCEPT");
        exemption.apply(List.of());
        assertThat(node.run(program, "-S")).as("nothing is dropped yet").doesNotContain("vt_");
        node.run(program, "-P", "INPUT", "DROP");
        node.run(program, "-P", "FORWARD", "DROP");
        String before = node.run(program, "-S");
        assertThat(reached()).isEmpty();

        exemption.apply(List.of("vb0123456789ab"));
        String exempted = node.run(program, "-S");
        assertThat(reached()).containsExactlyInAnyOrderElementsOf(ALLOWED);
        assertThat(TcpProbe.connect(hosts.command(2), "1.5", List.of(hosts.address(1) + "|80")))
                .as("the host's ports stay closed")
                .isEmpty();
        assertThat(conflicts()).isEmpty();

        exemption.apply(List.of("vb0123456789ab"));
        assertThat(node.run(program, "-S")).isEqualTo(exempted);
        node.run(program, "-F", "FORWARD");
        exemption.apply(List.of("vb0123456789ab"));
        assertThat(node.run(program, "-S")).as("after a firewall reload").isEqualTo(exempted);

        exemption.remove();
        assertThat(node.run(program, "-S")).isEqualTo(before);
    }

    @Test
    void anNftablesFirewallIsReportedWithAFixThatWorks() throws Exception {
        node.run(List.of("nft", "-f", "-"), """
                table inet filter {
                    chain input { type filter hook input priority filter; policy drop; meta l4proto ipv6-icmp accept; }
                    chain forward { type filter hook forward priority filter; counter log prefix "dropped " drop; }
                }
                """);
        exemption.apply(List.of());
        assertThat(reached()).isEmpty();
        assertThat(conflicts()).hasSize(2);

        conflicts().forEach(conflict -> node.run("sh", "-c", conflict.fix()));

        assertThat(reached()).containsExactlyInAnyOrderElementsOf(ALLOWED);
        assertThat(conflicts()).isEmpty();
    }

    private List<HostFirewalls.Conflict> conflicts() {
        return HostFirewalls.conflicts(argv -> node.run(argv, ""));
    }

    private Set<String> reached() throws Exception {
        return TcpProbe.connect(
                hosts.guestCommand("g1"),
                "2.5",
                List.of(NEIGHBOUR + "|80", STRANGER + "|80", RESOLVER + "|53", RESOLVER + "|80", OUTSIDE + "|80"));
    }

    private static Member member(String address) {
        return new Member("inst_" + address.charAt(address.length() - 1), "web", address, true, List.of(80));
    }
}
