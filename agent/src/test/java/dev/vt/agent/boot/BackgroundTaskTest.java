package dev.vt.agent.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class BackgroundTaskTest {
    @Test
    void awaitRethrowsTheFailureOfTheTask() {
        try (BackgroundTask work = BackgroundTask.start("fails", () -> {
            throw new BootException("network_setup_failed", "guard", null);
        })) {
            assertThatThrownBy(work::await).isInstanceOf(BootException.class);
        }
    }

    @Test
    void closeWaitsForTheTaskEvenWhenInterrupted() {
        Thread closing = Thread.currentThread();
        AtomicBoolean done = new AtomicBoolean();
        BackgroundTask work = BackgroundTask.start("slow", () -> {
            while (closing.getState() != Thread.State.WAITING) {
                LockSupport.parkNanos(100_000);
            }
            done.set(true);
        });
        Thread.currentThread().interrupt();
        work.close();
        assertThat(Thread.interrupted()).as("the interrupt is kept").isTrue();
        assertThat(done).isTrue();
    }
}
