package dev.vt.agent.actor;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/** A clock with timed waits, which tests can advance. Implementations are thread-safe. */
public interface Timeline extends InstantSource {
    Duration MAX_WAIT = Duration.ofSeconds(10);

    /**
     * Waits until the condition is signalled or {@code until} has passed. May also return spuriously.
     *
     * @param lock the lock of the condition, held by the caller
     */
    void await(Lock lock, Condition condition, Instant until) throws InterruptedException;

    /** Returns the system clock. */
    static Timeline system() {
        return new Timeline() {
            @Override
            public Instant instant() {
                return Instant.now();
            }

            @Override
            @SuppressWarnings("WaitNotInLoop") // The contract requires the caller to loop.
            public void await(Lock lock, Condition condition, Instant until) throws InterruptedException {
                // Bound each wait so that the caller notices a step of the clock.
                Instant now = instant();
                Instant atLatest = now.plus(MAX_WAIT);
                Duration wait = Duration.between(now, until.isBefore(atLatest) ? until : atLatest);
                if (wait.isPositive()) {
                    condition.await(wait.toNanos(), TimeUnit.NANOSECONDS);
                }
            }
        };
    }
}
