package dev.vt.simulation.run;

import java.time.Duration;

/** Polls until a condition holds. */
final class Await {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    @FunctionalInterface
    interface Condition {
        boolean holds() throws InterruptedException;
    }

    private Await() {}

    /** @throws TimedOutException on timeout */
    static void until(String what, Duration limit, Condition condition) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() > deadline) {
                throw new TimedOutException("timed out after " + limit.toSeconds() + " s waiting until " + what);
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** Thrown if a condition never held. It indicates a bug in vt, unless the machine is overloaded. */
    static final class TimedOutException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TimedOutException(String message) {
            super(message);
        }
    }
}
