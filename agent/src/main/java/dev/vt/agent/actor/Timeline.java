package dev.vt.agent.actor;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A clock for timers, which tests can advance. It ignores steps of the system clock, which would otherwise end all waits or stall them.
 * Implementations are thread-safe.
 */
public interface Timeline extends InstantSource {
    Duration MAX_WAIT = Duration.ofSeconds(10);

    /**
     * Waits until the condition is signalled or {@code until} has passed. May also return spuriously.
     *
     * @param lock the lock of the condition, held by the caller
     */
    void await(Lock lock, Condition condition, Instant until) throws InterruptedException;

    /** Returns the time for reports and logs, which follows steps of the system clock. */
    default Instant wallTime() {
        return instant();
    }

    static Timeline system() {
        return startingAt(InstantSource.system());
    }

    /** Returns a timeline that starts at the clock's current time. */
    static Timeline startingAt(InstantSource wallClock) {
        long startNanos = System.nanoTime();
        Instant start = wallClock.instant();
        return new Timeline() {
            @Override
            public Instant instant() {
                return start.plusNanos(System.nanoTime() - startNanos);
            }

            @Override
            public Instant wallTime() {
                return wallClock.instant();
            }

            @Override
            @SuppressWarnings("WaitNotInLoop") // The contract requires the caller to loop.
            public void await(Lock lock, Condition condition, Instant until) throws InterruptedException {
                // A wait until Instant.MAX would overflow.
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
