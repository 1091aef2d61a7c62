package dev.vt.control.server.peer;

import dev.vt.control.framework.http.ClusterRole;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Bounds the age of the state that a follower serves. Contact with the leader is not enough: a follower that returns
 * from an outage hears the leader before it has applied the events that it missed. Thread-safe.
 */
final class CatchUp {
    /** One confirmation covers the requests of this period. */
    static final Duration MAX_AGE = Duration.ofSeconds(2);

    /** Short, so that a request to a dead leader is given up soon after the election starts. */
    private static final Duration ATTEMPT = Duration.ofSeconds(1);

    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    private final ClusterRole role;
    private final LongSupplier nanoTime;
    private final AtomicLong currentAt;

    CatchUp(ClusterRole role, LongSupplier nanoTime) {
        this.role = role;
        this.nanoTime = nanoTime;
        this.currentAt = new AtomicLong(nanoTime.getAsLong() - MAX_AGE.toNanos());
    }

    /** Waits until the views contain everything committed up to {@link #MAX_AGE} before this call. */
    boolean await(Duration limit) throws InterruptedException {
        long called = nanoTime.getAsLong();
        while (!role.executes() && called - currentAt.get() >= MAX_AGE.toNanos()) {
            long asked = nanoTime.getAsLong();
            if (asked - called >= limit.toNanos() || role.sinceLeader().isEmpty()) {
                return false;
            }
            if (role.confirm(ATTEMPT)) {
                currentAt.updateAndGet(known -> asked - known > 0 ? asked : known);
            } else {
                Thread.sleep(RETRY_DELAY);
            }
        }
        return true;
    }
}
