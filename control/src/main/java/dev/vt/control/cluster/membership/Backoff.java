package dev.vt.control.cluster.membership;

import java.time.Duration;
import java.time.Instant;

/**
 * The backoff after a failed membership change: 1 s, doubling up to 60 s, with jitter. Pure.
 *
 * @param failures the number of consecutive failures
 * @param notBefore the earliest time of the next attempt
 */
record Backoff(int failures, Instant notBefore) {
    static final Backoff NONE = new Backoff(0, Instant.MIN);

    private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_DELAY = Duration.ofSeconds(60);
    private static final int STUCK_AFTER = 10;
    /** This many doublings take the first delay past the maximum. */
    private static final int DOUBLINGS = 6;

    /** @param random from 0 to 1; scales the delay to between half and all of its value */
    Backoff failed(Instant now, double random) {
        Duration whole = FIRST_DELAY.multipliedBy(1L << Math.min(failures, DOUBLINGS));
        Duration wait = whole.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : whole;
        long half = wait.toMillis() / 2;
        return new Backoff(failures + 1, now.plusMillis(half + Math.round(half * random)));
    }

    boolean isDue(Instant now) {
        return !now.isBefore(notBefore);
    }

    /** Returns whether there were enough failures to report {@code membership_stuck} to operators. */
    boolean isStuck() {
        return failures >= STUCK_AFTER;
    }

    /** Returns the time until the next attempt, at most {@code period}. */
    Duration until(Instant now, Duration period) {
        if (failures == 0) {
            return period;
        }
        Duration left = isDue(now) ? Duration.ZERO : Duration.between(now, notBefore);
        return left.compareTo(period) < 0 ? left : period;
    }
}
