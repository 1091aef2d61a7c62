package dev.vt.edge.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.edge.table.RoutingTable;
import dev.vt.edge.table.TableCompiler;
import dev.vt.edge.table.Tables;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SharedPortsTest {
    private static final InetAddress IPV6 = InetAddress.ofLiteral("::1");
    private static final InetAddress IPV4 = InetAddress.ofLiteral("127.0.0.1");
    private static final Duration WAIT = Duration.ofSeconds(10);
    private static final RelaySettings SETTINGS = RelaySettings.standard(IPV6);

    private final TableCompiler compiler = new TableCompiler("edge_1", Tables.CLUSTER);
    private final List<DatagramSocket> sockets = new ArrayList<>();
    private int port;

    @BeforeEach
    void reservePort() throws IOException {
        port = TestPorts.reserve();
    }

    @AfterEach
    void closeSockets() {
        sockets.forEach(DatagramSocket::close);
    }

    private RoutingTable compile(Tables tables) {
        return compiler.compile(tables.build());
    }

    private DatagramSocket socket(InetAddress address, int number) throws IOException {
        DatagramSocket socket = new DatagramSocket(number, address);
        sockets.add(socket);
        socket.setSoTimeout((int) WAIT.toMillis());
        return socket;
    }

    private DatagramSocket client(InetAddress address, int to) throws IOException {
        DatagramSocket socket = socket(address, 0);
        socket.connect(address, to);
        return socket;
    }

    /** Sends a datagram there and back, and returns the address of its flow. */
    private static SocketAddress echo(DatagramSocket client, DatagramSocket backend, String text) throws IOException {
        client.send(new DatagramPacket(text.getBytes(UTF_8), text.length()));
        DatagramPacket request = new DatagramPacket(new byte[65_535], 65_535);
        backend.receive(request);
        backend.send(request);
        DatagramPacket reply = new DatagramPacket(new byte[65_535], 65_535);
        client.receive(reply);
        assertThat(new String(reply.getData(), 0, reply.getLength(), UTF_8)).isEqualTo(text);
        return request.getSocketAddress();
    }

    private static UdpRelay udpRelay(int flows, Duration idle) {
        return new UdpRelay(
                () -> SETTINGS, ConnectionObserver.none(), new UdpRelay.Bounds(flows, idle, Duration.ofMillis(20)));
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + WAIT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(deadline - System.nanoTime()).as("the time left").isPositive();
            Thread.sleep(10);
        }
    }

    private static int flows(RoutingTable table, String id) {
        return table.routes()
                .filter(route -> route.id().equals(id))
                .findFirst()
                .orElseThrow()
                .state()
                .open();
    }

    @Test
    void tcpAndUdpShareAPortNumberOnBothFamilies() throws Exception {
        DatagramSocket backend = socket(IPV6, 0);
        try (Relay relay = new Relay(SETTINGS, ConnectionObserver.none());
                ServerSocket server = new ServerSocket(0, 1, IPV6)) {
            server.setSoTimeout((int) WAIT.toMillis());
            relay.apply(compile(Tables.revision(1).tcp("rt_a", port, server.getLocalPort())));
            assertThatThrownBy(() -> new Socket(IPV4, port).close()).isInstanceOf(ConnectException.class);

            relay.apply(compile(Tables.revision(2)
                    .tcp("rt_a", port, server.getLocalPort())
                    .sharedIpv4()
                    .udp("rt_b", port, backend.getLocalPort())
                    .sharedIpv4()));
            try (Socket client = new Socket(IPV4, port);
                    Socket accepted = server.accept()) {
                client.getOutputStream().write(7);
                assertThat(accepted.getInputStream().read()).isEqualTo(7);
            }
            DatagramSocket first = client(IPV4, port);
            assertThat(echo(first, backend, "x"))
                    .isEqualTo(echo(first, backend, "x".repeat(60_000)))
                    .isNotEqualTo(echo(client(IPV6, port), backend, "other"));

            relay.suspend();
            assertThat(flows(relay.table(), "rt_b")).isZero();
            relay.resume();
            echo(first, backend, "again");
        }
    }

    @Test
    void aPortThatIsTakenOnIpv4FailsItsRouteButNotTheEdge() throws Exception {
        try (Relay relay = new Relay(SETTINGS, ConnectionObserver.none());
                ServerSocket _ = new ServerSocket(port, 1, IPV4)) {
            relay.apply(compile(Tables.revision(1)
                    .tcp("rt_a", port)
                    .sharedIpv4()
                    .udp("rt_b", port)
                    .sharedIpv4()));
            assertThat(relay.unboundRoutes()).containsExactly("rt_a");
            assertThat(relay.failedPorts()).isEmpty();
        }
    }

    @Test
    void aFailedBindIsRetriedAndIdleFlowsExpire() throws Exception {
        DatagramSocket holder = socket(IPV6, port);
        DatagramSocket backend = socket(IPV6, 0);
        RoutingTable table = compile(Tables.revision(1).udp("rt_a", port, backend.getLocalPort()));
        try (UdpRelay relay = udpRelay(10, Duration.ofMillis(100))) {
            relay.serve(table);
            assertThat(relay.unboundRoutes()).containsExactly("rt_a");
            holder.close();
            await(() -> relay.unboundRoutes().isEmpty());
            client(IPV6, port).send(new DatagramPacket(new byte[1], 1));
            backend.receive(new DatagramPacket(new byte[1], 1));
            await(() -> flows(table, "rt_a") == 0);
        }
    }

    @Test
    void aFlowStaysWithItsBackendUntilThatIsRemoved() throws Exception {
        DatagramSocket old = socket(IPV6, 0);
        DatagramSocket next = socket(IPV6, 0);
        DatagramSocket client = client(IPV6, port);
        try (UdpRelay relay = udpRelay(10, WAIT)) {
            relay.serve(compile(Tables.revision(1).udp("rt_a", port, old.getLocalPort())));
            SocketAddress flow = echo(client, old, "1");
            relay.serve(compile(Tables.revision(2).udp("rt_a", port, old.getLocalPort(), next.getLocalPort())));
            assertThat(echo(client, old, "2")).isEqualTo(flow);
            relay.serve(compile(Tables.revision(3).udp("rt_a", port, next.getLocalPort())));
            echo(client, next, "3");
        }
    }

    @Test
    void theLimitsEvictTheLeastRecentlyUsedFlowOfTheLargestRoute() throws Exception {
        DatagramSocket backend = socket(IPV6, 0);
        int quietPort = TestPorts.reserve();
        RoutingTable table = compile(Tables.revision(1)
                .udp("rt_busy", port, backend.getLocalPort())
                .udp("rt_quiet", quietPort, backend.getLocalPort())
                .last(1, false));
        try (UdpRelay relay = udpRelay(4, WAIT)) {
            relay.serve(table);
            echo(client(IPV6, quietPort), backend, "first");
            echo(client(IPV6, quietPort), backend, "second");
            DatagramSocket active = client(IPV6, port);
            SocketAddress flow = echo(active, backend, "active");
            for (int i = 0; i < 10; i++) {
                echo(client(IPV6, port), backend, "once");
                assertThat(echo(active, backend, "active")).isEqualTo(flow);
            }
            assertThat(flows(table, "rt_busy")).isEqualTo(3);
            assertThat(flows(table, "rt_quiet")).isEqualTo(1);
        }
    }
}
