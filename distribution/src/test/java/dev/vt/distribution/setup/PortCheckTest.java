package dev.vt.distribution.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.vt.edge.observe.EdgeStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which sockets conflict with vt's ports, how their programs are named, and when the edge counts as serving. */
class PortCheckTest {
    private static final RoleSettings DEFAULTS = new RoleSettings("");
    private static final Listener NGINX = Listener.parse(
                    "tcp LISTEN 0 511 0.0.0.0:443 0.0.0.0:* users:((\"nginx\",pid=802,fd=6),(\"nginx\",pid=801,fd=6))")
            .getFirst();

    private static boolean blocks(String protocol, String local, List<Port> ports) {
        Listener listener = Listener.parse(protocol + "   UNCONN 0      0   " + local + "   *:*  ")
                .getFirst();
        return ports.stream().anyMatch(listener::blocks);
    }

    @ParameterizedTest
    @CsvSource({
        "::,        tcp, 127.0.0.1:443,      true",
        "::,        tcp, [::]:443,           true",
        "::,        udp, *:443,              false",
        "::,        tcp, *:4430,             false",
        "192.0.2.1, tcp, *:443,              true",
        "192.0.2.1, tcp, 0.0.0.0:443,        true",
        "192.0.2.1, tcp, [::ffff:192.0.2.1]:443, true",
        "192.0.2.1, tcp, 192.0.2.2:443,      false",
        "192.0.2.1, tcp, [::]:443,           false",
        "fd00::1,   tcp, 192.0.2.2:443,      true",
        "fd00::1,   tcp, [fe80::2]%eth0:443, false"
    })
    void aListenerBlocksTheEdgeIfTheirAddressesOverlap(String edge, String protocol, String local, boolean expected) {
        assertThat(blocks(protocol, local, Port.ofEdge(DEFAULTS.with("listen_address", edge))))
                .isEqualTo(expected);
    }

    @Test
    void onlyAResolverOnAllAddressesBlocksTheAgent() {
        assertThat(blocks("udp", "127.0.0.53%lo:53", Port.ofAgent(DEFAULTS))).isFalse();
        assertThat(blocks("udp", "[::1]:53", Port.ofAgent(DEFAULTS))).isFalse();
        assertThat(blocks("udp", "[::]:53", Port.ofAgent(DEFAULTS))).isTrue();
    }

    @Test
    void theServersPortsComeFromItsFile() {
        RoleSettings server = DEFAULTS.with("listen", "[::]:9440").with("raft_listen", "[::]:8442");
        assertThat(Port.ofServer(server).stream().filter(Port::required).map(Port::label))
                .containsExactly("9440/tcp", "8442/tcp");
    }

    @Test
    void aServiceIsDisabledButAProgramThatItStartedIsKilled() {
        assertThat(PortHolder.ofProcess(NGINX, Optional.of(new PortHolder.Unit("nginx.service", 801))))
                .isEqualTo(new PortHolder.Other(
                        "nginx (pid 801, nginx.service)", "sudo systemctl disable --now nginx.service"));
        assertThat(PortHolder.ofProcess(NGINX, Optional.of(new PortHolder.Unit("cron.service", 300))))
                .isEqualTo(new PortHolder.Other("nginx (pid 801)", "sudo kill 801"));
    }

    @Test
    void vtDoesNotConflictWithItself() {
        Listener kernel =
                Listener.parse("udp UNCONN 0 0 0.0.0.0:51820 0.0.0.0:*").getFirst();

        assertThat(PortHolder.ofProcess(NGINX, Optional.of(new PortHolder.Unit("vt-edge.service", 5))))
                .isEqualTo(new PortHolder.Vt());
        assertThat(PortHolder.ofKernel(kernel, "wg0\t51821\nvtwg0\t51820", "vtwg0"))
                .isEqualTo(new PortHolder.Vt());
        assertThat(PortHolder.ofKernel(kernel, "wg0\t51820", "vtwg0"))
                .isEqualTo(new PortHolder.Other("the WireGuard interface wg0", "sudo wg-quick down wg0"));
    }

    @Test
    void theUnitIsReadFromBothVersionsOfCgroups() {
        assertThat(PortHolder.Unit.nameIn("0::/system.slice/vt-edge.service\n")).contains("vt-edge.service");
        assertThat(PortHolder.Unit.nameIn("2:cpu:/\n1:name=systemd:/system.slice/system-web.slice/web@a.service\n"))
                .contains("web@a.service");
        assertThat(PortHolder.Unit.nameIn("0::/user.slice/user-1000.slice/user@1000.service/app.slice/a.service\n"))
                .isEmpty();
    }

    @Test
    void allRequiredPortsAreReportedTogetherAndOthersOnlyWarn() throws SetupException {
        PortHolder.Other holder = new PortHolder.Other("nginx (pid 801)", "sudo kill 801");
        PortCheck.Conflict http = new PortCheck.Conflict(Port.http(DEFAULTS, 80).getFirst(), holder);
        PortCheck.Conflict https = new PortCheck.Conflict(Port.ofEdge(DEFAULTS).getFirst(), holder);

        assertThatExceptionOfType(SetupException.class)
                .isThrownBy(() -> PortCheck.judge(List.of(http, http, https), ""))
                .satisfies(e -> assertThat(e.getMessage()).hasLineCount(2))
                .withMessageContainingAll("port 80/tcp is held by nginx", "port 443/tcp is held by nginx")
                .satisfies(e -> assertThat(e.fix()).containsOnlyOnce("sudo kill 801"));
        assertThat(PortCheck.judge(List.of(new PortCheck.Conflict(Port.wireguard(51820, false), holder)), ""))
                .singleElement()
                .asString()
                .contains("51820/udp", "sudo kill 801");
    }

    @Test
    void anEdgeServesOnlyWithAServerATableItsPortsAndItsProxy() {
        assertThat(obstacle("a:1", 7, List.of(), "running", "no_ready_backend")).isEmpty();
        assertThat(obstacle("", 7, List.of(), "running", "bound")).contains("connect to a server");
        assertThat(obstacle("a:1", 0, List.of(), "running", "bound")).contains("routing table");
        assertThat(obstacle("a:1", 7, List.of(443), "running", "failed")).contains("[443]");
        assertThat(obstacle("a:1", 7, List.of(), "down", "failed")).contains("HTTP proxy");
        assertThat(obstacle("a:1", 7, List.of(), "running", "starting")).contains("open its ports");
    }

    private static String obstacle(String server, long revision, List<Integer> failed, String proxy, String route) {
        return EdgeCheck.obstacle(new EdgeStatus(
                        "edge_1",
                        "1",
                        server,
                        false,
                        revision,
                        revision,
                        "",
                        List.of(),
                        0,
                        List.of(),
                        failed,
                        List.of(new EdgeStatus.RouteStatus("rte_1", "http", "a.example", "", 443, 1, 0, 0, route)),
                        new EdgeStatus.HttpProxy(proxy, 1, true, 0, List.of())))
                .orElse("");
    }
}
