package dev.vt.edge.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.edge.EdgeTable;
import dev.vt.edge.probe.SuspectWatch;
import dev.vt.edge.sniff.Hellos;
import dev.vt.edge.table.BackendState;
import dev.vt.edge.table.RoutingTable;
import dev.vt.edge.table.Tables;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests a node that becomes unreachable from this edge. */
class RelaySuspectsTest {
    private static final Duration PERIOD = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofMillis(300);

    @Test
    void oneConnectTimeoutEjectsAllBackendsOfTheNodeUntilTheyRespond() throws Exception {
        int port = TestPorts.reserve();
        byte[] hello = Hellos.ofJava("a.example");
        try (Blackhole gone = new Blackhole();
                Blackhole besides = new Blackhole();
                TestBackend alive = TestBackend.echo("A");
                RelayFixture edge = new RelayFixture()) {
            RoutingTable table = edge.apply(Tables.revision(1)
                    .tls("rt_a", "a.example", port, gone.port(), alive.port())
                    .tls("rt_b", "b.example", port, besides.port(), alive.port()));
            try (SuspectWatch watch = new SuspectWatch(edge.relay.suspects(), () -> table, PERIOD, TIMEOUT)) {
                int retried = 0;
                for (int i = 0; i < 2; i++) {
                    answered(port, hello);
                    retried += edge.nextEnded().retries();
                }
                assertThat(retried).isOne();
                // No client has connected to the other route.
                RelayFixture.await(() -> state(table, besides.port()).isUnreachable());
                assertThat(state(table, gone.port()).isUnreachable()).isTrue();
                assertThat(state(table, alive.port()).isUnreachable()).isFalse();
                for (int i = 0; i < 4; i++) {
                    answered(port, hello);
                    assertThat(edge.nextEnded().retries()).isZero();
                }
                gone.open();
                RelayFixture.await(() -> !state(table, gone.port()).isUnreachable());
                assertThat(state(table, besides.port()).isUnreachable()).isTrue();
                assertThat(watch).isNotNull();
            }
        }
    }

    private static BackendState state(RoutingTable table, int port) {
        return table.routes()
                .flatMap(route -> route.backends().stream())
                .filter(backend -> backend.address().getPort() == port)
                .findFirst()
                .orElseThrow()
                .state();
    }

    private static void answered(int port, byte[] hello) throws Exception {
        try (Socket client = RelayFixture.connect(port)) {
            client.getOutputStream().write(hello);
            assertThat(client.getInputStream().readNBytes(1 + hello.length)).startsWith('A');
        }
    }

    @Test
    void aBackendThatMaySleepIsAwaitedBeyondTheConnectDeadlineAndIsNoSuspect() throws Exception {
        int port = TestPorts.reserve();
        Duration brief = Duration.ofMillis(350);
        Duration patient = Duration.ofMinutes(1);
        try (Blackhole asleep = new Blackhole();
                RelayFixture edge = new RelayFixture(RelayFixture.PATIENT.waiting(
                        new RelaySettings.Times(patient, brief, brief, patient, patient)))) {
            List<EdgeTable.Backend> backends = List.of(new EdgeTable.Backend("inst_a", "::1", asleep.port(), true));
            edge.apply(Tables.revision(1)
                    .add(new EdgeTable.Route(
                            "rt_a",
                            "org_1",
                            "env_1",
                            "tcp_raw",
                            null,
                            port,
                            "off",
                            List.of(),
                            false,
                            "round_robin",
                            null,
                            null,
                            backends)));
            try (Socket client = new Socket(RelayFixture.LOOPBACK, port)) {
                assertThat(edge.ended.poll(1500, TimeUnit.MILLISECONDS)).isNull();
                asleep.open();
                assertThat(client.getInputStream().read()).isNegative();
            }
            assertThat(edge.nextEnded().end()).isNotEqualTo(EndReason.CONNECT_FAILED);
            assertThat(edge.relay.suspects()).isEmpty();
        }
    }
}
