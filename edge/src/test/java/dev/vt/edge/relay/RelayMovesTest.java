package dev.vt.edge.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.edge.sniff.Hellos;
import dev.vt.edge.table.Tables;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A connection uses one table revision, so a hostname that moves between routes never reaches the wrong backend. */
class RelayMovesTest {
    private static final int MOVES = 10_000;
    private static final int CONNECTIONS = 500;

    @Test
    void aHostnameThatMovesTenThousandTimesUnderLoadReachesItsCurrentOwner() throws Exception {
        int port = TestPorts.reserve();
        byte[] hello = Hellos.ofJava("shop.example");
        AtomicBoolean done = new AtomicBoolean();
        AtomicInteger answered = new AtomicInteger();
        try (TestBackend first = TestBackend.echo("A");
                TestBackend second = TestBackend.echo("B");
                RelayFixture edge = new RelayFixture();
                ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            edge.apply(Tables.revision(1).tls("rt_b", "shop.example", port, second.port()));
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                running.add(clients.submit(() -> {
                    while (!done.get()) {
                        try (Socket client = RelayFixture.connect(port)) {
                            client.getOutputStream().write(hello);
                            assertThat(client.getInputStream().readNBytes(1 + hello.length))
                                    .hasSize(1 + hello.length);
                            answered.incrementAndGet();
                        }
                    }
                    return null;
                }));
            }
            for (int revision = 2; revision <= MOVES || answered.get() < CONNECTIONS; revision++) {
                boolean even = revision % 2 == 0;
                edge.apply(Tables.revision(revision)
                        .tls(even ? "rt_a" : "rt_b", "shop.example", port, even ? first.port() : second.port()));
            }
            done.set(true);
            for (Future<?> client : running) {
                client.get();
            }
            for (int i = 0; i < answered.get(); i++) {
                ConnectionRecord record = edge.nextEnded();
                String owner = record.revision() % 2 == 0 ? "rt_a" : "rt_b";
                assertThat(record.routeId()).isEqualTo(owner);
                assertThat(record.backend()).isEqualTo("inst_" + owner + "_00");
            }
        }
    }
}
