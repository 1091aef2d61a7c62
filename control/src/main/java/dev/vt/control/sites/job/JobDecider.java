package dev.vt.control.sites.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.sites.site.SiteState;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides what follows an attempt or a request to cancel. Pure. */
final class JobDecider {
    static final Failure CANCELLED = Failure.of(Failure.CANCELLED, "the job was cancelled", null);

    /** Lost leases do not count against {@code sites.job_attempts}. This bounds a job that keeps crashing its server. */
    static final int MAX_ATTEMPTS = 10;

    private static final Failure LEASE_LOST =
            new Failure("lease_lost", "the server that ran the job stopped or lost the leadership", null, true);
    private static final Duration FIRST_BACKOFF = Duration.ofMinutes(1);
    private static final Duration LATER_BACKOFF = Duration.ofMinutes(5);

    /** The text is escaped once more in the event, which is limited to 64 KiB. */
    private static final int MAX_RESULT_BYTES = 20 * 1024;

    private JobDecider() {}

    static Decision<JobEvent> cancel(Job job) {
        return switch (job.status()) {
            case QUEUED ->
                Decision.accept(new JobEvent.Finished(
                        JobStatus.CANCELLED, CANCELLED, null, job.execution().interrupted()));
            case RUNNING ->
                job.cancelRequested() ? Decision.unchanged() : Decision.accept(new JobEvent.CancelRequested());
            case CANCELLED -> Decision.unchanged();
            case SUCCEEDED, FAILED ->
                Decision.refuse(
                        Problem.of(ErrorCode.INVALID_STATE, "the job has already " + JsonColumns.text(job.status()))
                                .withHint("vt sites jobs describe " + job.id()));
        };
    }

    /** Returns the event that ends the running attempt. A job that succeeds before a cancellation takes effect has succeeded. */
    static JobEvent end(Job job, AttemptEnd end, int allowedFailures, Instant now) {
        return switch (end) {
            case AttemptEnd.Success success ->
                new JobEvent.Finished(JobStatus.SUCCEEDED, null, text(success.result()), false);
            case AttemptEnd.Failed failed -> afterFailure(job, failed, allowedFailures, now);
            case AttemptEnd.LeaseLost() ->
                job.attempt() < MAX_ATTEMPTS
                        ? new JobEvent.Requeued(LEASE_LOST, now, job.execution().failures(), true)
                        : new JobEvent.Finished(JobStatus.FAILED, LEASE_LOST, null, true);
        };
    }

    private static JobEvent afterFailure(Job job, AttemptEnd.Failed failed, int allowedFailures, Instant now) {
        boolean interrupted = switch (failed.hostState()) {
            case UNTOUCHED -> job.execution().interrupted();
            case SETTLED -> false;
            case UNKNOWN -> true;
        };
        Failure failure = failed.failure();
        if (job.cancelRequested() && (failure.retryable() || failure.code().equals(Failure.CANCELLED))) {
            return new JobEvent.Finished(JobStatus.CANCELLED, CANCELLED, text(failed.result()), interrupted);
        }
        int failures = job.execution().failures() + 1;
        if (failure.retryable() && failures < allowedFailures && job.attempt() < MAX_ATTEMPTS) {
            return new JobEvent.Requeued(
                    failure, now.plus(failures == 1 ? FIRST_BACKOFF : LATER_BACKOFF), failures, interrupted);
        }
        return new JobEvent.Finished(JobStatus.FAILED, failure, text(failed.result()), interrupted);
    }

    /** What a type of job does to its environment. */
    enum EnvEffect {
        CREATES,
        CHANGES_STATE,
        NONE
    }

    /** Returns the state that the job's environment gets when the job finishes; empty if it retains its state. */
    static Optional<SiteState> stateAfter(Job job, EnvEffect effect, JobEvent.Finished end) {
        boolean succeeded = end.status() == JobStatus.SUCCEEDED;
        if (effect == EnvEffect.CREATES) {
            return Optional.of(succeeded ? SiteState.ACTIVE : SiteState.FAILED);
        }
        if (effect == EnvEffect.NONE || job.attempt() == 0) {
            return Optional.empty();
        }
        boolean intact = !end.interrupted() && job.execution().previousState() == SiteState.ACTIVE;
        return Optional.of(succeeded || intact ? SiteState.ACTIVE : SiteState.FAILED);
    }

    private static @Nullable String text(HostResult result) {
        if (result.json().isEmpty()) {
            return null;
        }
        byte[] json = Json.bytes(result.json());
        return json.length <= MAX_RESULT_BYTES ? new String(json, UTF_8) : "{\"too_large\":true}";
    }
}
