package dev.vt.control.sites.uptime;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What the recent checks of a site have shown. Pure.
 *
 * @param passed whether one of the checks since the last inconclusive one has passed
 * @param failures the number of consecutive failures, up to {@link #FAILURES_FOR_OUTAGE}
 * @param failingSince the time of the first of them
 * @param detail the cause of the latest failure, or why the latest check showed nothing
 */
record Observation(
        Instant checkedAt,
        boolean passed,
        int failures,
        @Nullable Instant failingSince,
        @Nullable String detail) {
    static final int FAILURES_FOR_OUTAGE = 3;
    static final Observation NONE = new Observation(Instant.EPOCH, false, 0, null, null);

    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration CONFIRMATION_INTERVAL = Duration.ofSeconds(20);
    private static final Duration MAX_AGE = Duration.ofMinutes(5);
    private static final int MAX_DETAIL = 200;

    /** @param jobRunning whether the site has a job, which may pause it */
    Observation after(Probe probe, boolean jobRunning, Instant now) {
        Observation last = isRecent(now) ? this : NONE;
        return switch (probe) {
            case Probe.Passed() -> new Observation(now, true, 0, null, null);
            case Probe.Failed(var cause) -> last.failed(cause, now);
            case Probe.Paused() ->
                jobRunning
                        ? new Observation(now, false, 0, null, "a job has paused the site")
                        : last.failed("the site is paused, but no job is running", now);
            case Probe.Inconclusive(var reason) -> new Observation(now, false, 0, null, reason);
        };
    }

    private Observation failed(String cause, Instant now) {
        return new Observation(
                now,
                passed,
                Math.min(failures + 1, FAILURES_FOR_OUTAGE),
                failingSince == null ? now : failingSince,
                cause.substring(0, Math.min(cause.length(), MAX_DETAIL)));
    }

    boolean isRecent(Instant now) {
        return now.isBefore(checkedAt.plus(MAX_AGE));
    }

    boolean isUp() {
        return passed && failures == 0;
    }

    boolean isDown() {
        return failures == FAILURES_FOR_OUTAGE;
    }

    /** All sites are due in the same minute of the clock, so that an org's results are written together. */
    boolean isDue(Instant now) {
        return failures > 0 && !isDown()
                ? !now.isBefore(checkedAt.plus(CONFIRMATION_INTERVAL))
                : now.getEpochSecond() / INTERVAL.toSeconds() != checkedAt.getEpochSecond() / INTERVAL.toSeconds();
    }
}
