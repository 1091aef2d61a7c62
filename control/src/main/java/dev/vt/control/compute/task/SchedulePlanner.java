package dev.vt.control.compute.task;

import dev.vt.manifest.CronSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether a scheduled process is due. Pure. */
final class SchedulePlanner {
    /** After downtime, the latest missed run still starts if it is no later than this. */
    static final Duration MAX_DELAY = Duration.ofHours(1);

    /**
     * A scheduled time that has come.
     *
     * @param skipped null if the run starts
     */
    record Due(Instant scheduledFor, TaskEvent.@Nullable Finished skipped) {}

    private SchedulePlanner() {}

    /**
     * Returns the latest scheduled time in {@code (after, now]}; earlier ones are dropped.
     *
     * @param running a run of this process that may not have ended
     */
    static Optional<Due> due(CronSchedule schedule, Instant after, Instant now, @Nullable String running) {
        return latest(schedule, after, now).map(time -> {
            if (running != null) {
                return skip(time, "overlap", "the previous run " + running + " had not ended");
            }
            return time.plus(MAX_DELAY).isBefore(now)
                    ? skip(
                            time,
                            "missed",
                            "the control plane was unavailable for over an hour after the scheduled time")
                    : new Due(time, null);
        });
    }

    private static Optional<Instant> latest(CronSchedule schedule, Instant after, Instant now) {
        // Searching the recent past first keeps this short for a frequent schedule after long downtime.
        Instant recent = now.minus(MAX_DELAY);
        Instant from = after.isBefore(recent) && !schedule.next(recent).isAfter(now) ? recent : after;
        return Stream.iterate(schedule.next(from), time -> !time.isAfter(now), schedule::next)
                .reduce((earlier, later) -> later);
    }

    private static Due skip(Instant time, String reason, String detail) {
        return new Due(time, new TaskEvent.Finished(TaskStatus.SKIPPED, null, reason, detail));
    }
}
