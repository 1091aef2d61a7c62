package dev.vt.control.server;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * How long a starting server waits to become the leader, or to receive the state that it needs to serve as a follower.
 *
 * @param limit measured on the monotonic clock, because the wall clock may jump
 * @param needsState whether it cannot serve at all without state from other servers
 */
public record StartWait(Duration limit, boolean needsState) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /**
     * For a shared database, which already has all state: after the limit the server serves reads and keeps waiting in
     * the background.
     */
    public static final StartWait STANDBY = new StartWait(Duration.ofSeconds(20), false);

    /**
     * For Raft mode: a server that has just joined has no state until it receives a snapshot, which can take minutes.
     */
    public static final StartWait RAFT = new StartWait(Duration.ofMinutes(10), true);

    /** Waits for leadership. */
    @FunctionalInterface
    public interface Leads {
        /** Returns false on timeout. */
        boolean await(Duration limit) throws InterruptedException;
    }

    /** Thrown if the cluster's state did not arrive in time. */
    public static final class NoStateException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NoStateException(Duration limit) {
            super("no other server has sent the cluster's state within " + limit.toSeconds() + " s");
        }
    }

    /**
     * Waits, and returns true if the server may serve as a follower or false if it is the leader.
     *
     * @throws NoStateException if it can do neither
     */
    public boolean until(Leads leads, BooleanSupplier state) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!leads.await(POLL_INTERVAL)) {
            if (state.getAsBoolean()) {
                return true;
            }
            if (System.nanoTime() >= deadline) {
                if (needsState) {
                    throw new NoStateException(limit);
                }
                return true;
            }
        }
        return false;
    }
}
