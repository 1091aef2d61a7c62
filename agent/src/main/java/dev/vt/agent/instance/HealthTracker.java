package dev.vt.agent.instance;

import dev.vt.api.node.WorkloadSpec.Health;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The health of a workload, derived from probe results. It becomes healthy after {@code success} consecutive passes and
 * unhealthy after {@code failure} consecutive failures. Failures within {@code grace_s} of the start are ignored.
 * Immutable.
 *
 * @param healthy null until a threshold is reached
 * @param unhealthySince when it became unhealthy
 */
record HealthTracker(
        Instant started,
        int hits,
        int misses,
        @Nullable Boolean healthy,
        @Nullable Instant unhealthySince) {

    static HealthTracker from(Instant started) {
        return new HealthTracker(started, 0, 0, null, null);
    }

    HealthTracker hit(Health health) {
        int count = hits + 1;
        boolean nowHealthy = count >= health.success() || Boolean.TRUE.equals(healthy);
        return nowHealthy
                ? new HealthTracker(started, count, 0, true, null)
                : new HealthTracker(started, count, 0, healthy, unhealthySince);
    }

    HealthTracker miss(Health health, Instant now) {
        if (healthy == null && now.isBefore(started.plusSeconds(health.graceS()))) {
            return new HealthTracker(started, 0, 0, null, null);
        }
        int count = misses + 1;
        if (count < health.failure() || Boolean.FALSE.equals(healthy)) {
            return new HealthTracker(started, 0, count, healthy, unhealthySince);
        }
        return new HealthTracker(started, 0, count, false, now);
    }

    /** Returns whether the workload has been unhealthy for 3 × failure × interval, after which the node restarts it. */
    boolean needsRestart(Health health, Instant now) {
        Instant since = unhealthySince;
        return since != null
                && !now.isBefore(since.plus(Duration.ofSeconds(3L * health.failure() * health.intervalS())));
    }
}
