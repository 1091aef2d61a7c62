package dev.vt.control.framework.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class CancellableWaitTest {
    private final CancellableWait wait = new CancellableWait();

    @Test
    void cancelInterruptsAWaitInProgress() throws InterruptedException {
        CountDownLatch waits = new CountDownLatch(1);
        AtomicBoolean endedEarly = new AtomicBoolean();
        Thread waiter = Thread.ofVirtual().start(() -> {
            try {
                wait.await(() -> {
                    waits.countDown();
                    new CountDownLatch(1).await();
                    return 0;
                });
            } catch (InterruptedException e) {
                endedEarly.set(!Thread.currentThread().isInterrupted());
            }
        });
        waits.await();

        wait.cancel();

        assertThat(waiter.join(Duration.ofSeconds(10))).isTrue();
        assertThat(endedEarly).isTrue();
    }

    @Test
    void interruptsNothingButTheWait() throws InterruptedException {
        assertThat(wait.<Integer>await(() -> {
                    // The cancellation arrives after the wait has its result.
                    wait.cancel();
                    return 7;
                }))
                .isEqualTo(7);

        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        wait.cancel();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void noWaitBeginsAfterTheEnd() {
        wait.cancel();

        assertThatThrownBy(() -> wait.await(() -> 7)).isInstanceOf(InterruptedException.class);
    }
}
