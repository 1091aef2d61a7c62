package dev.vt.control.cluster.time;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the system clock, but continues from the earlier time when that jumps, because the log's time never goes back
 * and expired data cannot be recovered. A new time is accepted when it has lasted for a hundredth of the jump: a machine
 * that was suspended overnight catches up in minutes, and an error of a year leaves days to correct it. Thread-safe.
 */
public final class GuardedClock extends Clock {
    private static final Logger log = LoggerFactory.getLogger(GuardedClock.class);
    private static final Duration TOLERANCE = Duration.ofMinutes(1);
    private static final int HOLD_DIVISOR = 100;

    /**
     * A jump that is not accepted yet.
     *
     * @param at when it was noticed, by the guarded clock
     * @param size negative if the system clock went back
     */
    public record Jump(Instant at, Duration size) {
        public Instant acceptedAt() {
            return at.plus(size.abs().dividedBy(HOLD_DIVISOR));
        }
    }

    private final InstantSource system;
    private final LongSupplier monotonicNanos;
    private Instant trusted;
    private long trustedNanos;
    private @Nullable Jump jump;

    public GuardedClock(InstantSource system, LongSupplier monotonicNanos) {
        this.system = system;
        this.monotonicNanos = monotonicNanos;
        this.trusted = system.instant();
        this.trustedNanos = monotonicNanos.getAsLong();
    }

    @Override
    public synchronized Instant instant() {
        Instant shown = system.instant();
        long nanos = monotonicNanos.getAsLong();
        Instant expected = trusted.plusNanos(nanos - trustedNanos);
        Duration offset = Duration.between(expected, shown);
        if (isLarge(offset)) {
            if (jump == null || isLarge(offset.minus(jump.size()))) {
                jump = new Jump(expected, offset);
                log.warn("ignoring a jump of the system clock from={} to={}", expected, shown);
            }
            if (expected.isBefore(jump.acceptedAt())) {
                return expected;
            }
        }
        if (jump != null) {
            log.info("following the system clock again from={} to={}", expected, shown);
            jump = null;
        }
        trusted = shown;
        trustedNanos = nanos;
        return shown;
    }

    /** Returns the jump that the last reading ignored. */
    public synchronized Optional<Jump> jump() {
        return Optional.ofNullable(jump);
    }

    private static boolean isLarge(Duration offset) {
        return offset.abs().compareTo(TOLERANCE) > 0;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    @SuppressWarnings("UnnecessaryMethodReference") // It selects the interface's default method.
    public Clock withZone(ZoneId zone) {
        InstantSource source = this::instant;
        return source.withZone(zone);
    }
}
