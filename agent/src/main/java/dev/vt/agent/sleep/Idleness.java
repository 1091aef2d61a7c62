package dev.vt.agent.sleep;

import dev.vt.api.node.SleepStatus.Reason;
import dev.vt.runtime.channel.GuestActivity;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides from successive samples since when an instance has been idle. Pure.
 *
 * @param since when activity was last seen
 * @param reason the activity in the newest sample; null if there was none
 */
public record Idleness(
        Instant since, @Nullable Reason reason, @Nullable Sample last) {
    /** A fifth of a core. An emulated guest uses up to half of that for its timers alone. */
    private static final long BUSY_CPU_MICROS_PER_SECOND = 200_000;
    /** Above keep-alives and the database queries of health checks. */
    private static final long BUSY_BYTES_PER_SECOND = 2048;

    private static final long MIN_INTERVAL_MILLIS = 250;
    private static final long MAX_INTERVAL_MILLIS = 15_000;

    /**
     * One reading of an instance.
     *
     * @param cpuMicros the total CPU time of its VM
     */
    public record Sample(Instant at, GuestActivity guest, SleepNetwork.Traffic traffic, long cpuMicros) {}

    public static Idleness startingAt(Instant since) {
        return new Idleness(since, null, null);
    }

    /** Returns the time between samples. */
    public static Duration interval(Duration sleepAfter) {
        return Duration.ofMillis(Math.clamp(sleepAfter.toMillis() / 4, MIN_INTERVAL_MILLIS, MAX_INTERVAL_MILLIS));
    }

    public Idleness with(Sample sample) {
        Reason found = switch (sample.guest()) {
            case CONNECTION -> Reason.CONNECTION;
            case SESSION -> Reason.SESSION;
            case KEEP_AWAKE_FILE -> Reason.KEEP_AWAKE_FILE;
            case UNKNOWN -> Reason.GUEST_UNRESPONSIVE;
            case IDLE -> sample.traffic().accepted() ? Reason.CONNECTION : load(sample);
        };
        // What the previous sample found open may have closed only a moment ago.
        boolean active = found != null || last == null || last.guest() != GuestActivity.IDLE;
        return new Idleness(active && sample.at().isAfter(since) ? sample.at() : since, found, sample);
    }

    private @Nullable Reason load(Sample sample) {
        if (last == null) {
            return null;
        }
        // Over less than a second, a single health check would count as load.
        long millis = Math.max(1000, Duration.between(last.at(), sample.at()).toMillis());
        if (sample.traffic().bytes() - last.traffic().bytes() > BUSY_BYTES_PER_SECOND * millis / 1000) {
            return Reason.NETWORK;
        }
        return sample.cpuMicros() - last.cpuMicros() > BUSY_CPU_MICROS_PER_SECOND * millis / 1000 ? Reason.CPU : null;
    }

    public boolean hasLasted(Duration time, Instant now) {
        return reason == null && !now.isBefore(since.plus(time));
    }
}
