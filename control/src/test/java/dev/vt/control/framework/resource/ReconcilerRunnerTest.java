package dev.vt.control.framework.resource;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ReconcilerRunnerTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    @Test
    void aTermThatStartsAfterItsEventRunsEveryReconciler() throws InterruptedException {
        AtomicReference<OptionalLong> term = new AtomicReference<>(OptionalLong.empty());
        CountDownLatch idle = new CountDownLatch(1);
        CountDownLatch ran = new CountDownLatch(1);
        Reconciler daily = new Reconciler() {
            @Override
            public String name() {
                return "daily";
            }

            @Override
            public Duration period() {
                idle.countDown();
                return Duration.ofDays(1);
            }

            @Override
            public ReconcileReport reconcile() {
                ran.countDown();
                return ReconcileReport.NOTHING;
            }
        };
        try (ReconcilerRunner runner = new ReconcilerRunner(
                List.of(daily), server.control().store(), () -> requireNonNull(term.get()), (_, _, _) -> {})) {
            runner.start();
            assertThat(idle.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(ran.getCount()).isOne();
            term.set(OptionalLong.of(2));
            assertThat(ran.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }
}
