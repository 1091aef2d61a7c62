package dev.vt.edge.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.edge.EdgeTable;
import dev.vt.edge.table.RoutingTable;
import dev.vt.edge.table.TableCompiler;
import dev.vt.edge.table.Tables;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OverlayWaitTest {
    private final Semaphore opened = new Semaphore(0);

    @Test
    void portsOpenWhenABackendResponds() throws InterruptedException {
        AtomicInteger probes = new AtomicInteger();
        try (OverlayWait wait =
                new OverlayWait(opened::release, _ -> probes.incrementAndGet() >= 2, Duration.ofHours(1))) {
            wait.tableApplied(table("fd00::1"));

            assertThat(opened.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
            assertThat(probes).hasValueGreaterThanOrEqualTo(2);
        }
    }

    @Test
    void portsOpenAtTheTimeLimit() throws InterruptedException {
        try (OverlayWait wait = new OverlayWait(opened::release, _ -> false, Duration.ofMillis(1))) {
            wait.tableApplied(table("fd00::1"));

            assertThat(opened.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aTableWithoutBackendsOpensThePortsImmediatelyAndOnce() {
        try (OverlayWait wait = new OverlayWait(opened::release, _ -> false, Duration.ofHours(1))) {
            wait.tableApplied(table("fd00::1"));
            assertThat(opened.availablePermits()).isZero();

            wait.tableApplied(RoutingTable.EMPTY);
            wait.tableApplied(table("::1"));

            assertThat(opened.availablePermits()).isOne();
        }
    }

    private static RoutingTable table(String backend) {
        String json =
                new String(Json.bytes(Tables.revision(1).tcp("rt_a", 8080, 80).build()), UTF_8);
        return new TableCompiler(Tables.EDGE, Tables.CLUSTER)
                .compile(Json.read(json.replace("::1", backend).getBytes(UTF_8), EdgeTable.class));
    }
}
