package dev.vt.control.compute.usage;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The last counters of a guest or host, and the CPU use between its last two reports. The interval is measured by the
 * reporter's uptime, so delayed and repeated heartbeats do not distort the rate.
 *
 * @param changedAt when the server first saw these counters
 * @param cpuMillis CPU milliseconds per second; null until there are two reports of the same boot
 */
record Counters(
        long uptimeMs,
        long cpuMillisUsed,
        Instant changedAt,
        @Nullable Double cpuMillis) {
    /** Guests report every 15 s. Heartbeats repeat the last report of a guest that is paused or hung. */
    private static final Duration MAX_AGE = Duration.ofSeconds(40);

    static Counters first(long uptimeMs, long cpuMillisUsed, Instant now) {
        return new Counters(uptimeMs, cpuMillisUsed, now, null);
    }

    Counters next(long nextUptimeMs, long nextCpuMillisUsed, Instant now) {
        if (nextUptimeMs == uptimeMs) {
            return this;
        }
        if (nextUptimeMs < uptimeMs || nextCpuMillisUsed < cpuMillisUsed) {
            return first(nextUptimeMs, nextCpuMillisUsed, now);
        }
        double rate = 1000.0 * (nextCpuMillisUsed - cpuMillisUsed) / (nextUptimeMs - uptimeMs);
        return new Counters(nextUptimeMs, nextCpuMillisUsed, now, rate);
    }

    boolean isStale(Instant now) {
        return changedAt.plus(MAX_AGE).isBefore(now);
    }
}
