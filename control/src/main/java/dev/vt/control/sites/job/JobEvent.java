package dev.vt.control.sites.job;

import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.site.SiteState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The events of a job. Parameters and results are JSON text, because their schema depends on the job's type. */
sealed interface JobEvent {
    EventCodec<JobEvent> CODEC = EventCodec.of(JobEvent.class, "job");

    @EventType("job.queued")
    record Queued(String type, JobTarget on, String params) implements JobEvent {}

    /** @param previousState the state of the environment before the first attempt */
    @EventType("job.started")
    record Started(
            int attempt,
            int slot,
            String serverId,
            @Nullable SiteState previousState) implements JobEvent {}

    /**
     * @param failures the attempts so far that count against {@code sites.job_attempts}
     * @param interrupted whether the host may have been left in the middle of a change
     */
    @EventType("job.requeued")
    record Requeued(Failure error, Instant notBefore, int failures, boolean interrupted) implements JobEvent {}

    /** The site has moved since the job was queued. */
    @EventType("job.reassigned")
    record Reassigned(String hostId) implements JobEvent {}

    @EventType("job.cancel_requested")
    record CancelRequested() implements JobEvent {}

    @EventType("job.finished")
    record Finished(
            JobStatus status,
            @Nullable Failure error,
            @Nullable String result,
            boolean interrupted) implements JobEvent {}

    /** Removes a finished job from the view once its log has expired. */
    @EventType("job.pruned")
    record Pruned() implements JobEvent {}
}
