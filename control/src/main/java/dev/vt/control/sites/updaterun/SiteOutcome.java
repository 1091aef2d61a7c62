package dev.vt.control.sites.updaterun;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.sites.deploy.Update;
import dev.vt.control.sites.deploy.UpdateResult;
import dev.vt.control.sites.deploy.UpdateResult.Omitted;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobStatus;
import dev.vt.control.sites.remote.Failure;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a run has done to one site. */
@Ref("SiteUpdateOutcome")
record SiteOutcome(
        @Schema.Id("senv") String siteEnvId,

        @Doc("reverted: at least one update broke the site and was left out; others may have been applied.")
        Status status,

        @Doc("Absent if the site had no job, or once the job's log has expired.") @Schema.Id("job") @Nullable
        String jobId,

        @OmitEmpty List<@Ref("SiteRunUpdate") Update> updated,
        @OmitEmpty List<Omitted> reverted,

        @Doc("The updates that could not be downloaded.") @OmitEmpty
        List<Omitted> skipped,

        @Doc("Why the site failed or was skipped.") @Ref("SiteRunError") @Nullable
        Failure error) {

    enum Status {
        WAITING,
        UPDATING,
        UPDATED,
        UP_TO_DATE,
        REVERTED,
        SKIPPED,
        FAILED,
        CANCELLED;

        boolean finished() {
            return this != WAITING && this != UPDATING;
        }
    }

    /** The result of a job is limited in size, and one cause may be repeated for many updates. */
    private static final int MAX_REASON = 200;

    static SiteOutcome of(String envId, Status status, @Nullable String jobId, @Nullable Failure error) {
        return new SiteOutcome(envId, status, jobId, List.of(), List.of(), List.of(), error);
    }

    /** Interprets a finished update job. */
    static SiteOutcome of(Job job) {
        String envId = job.envId();
        JsonNode json = job.result() == null ? Json.object() : job.result();
        Failure error = job.error();
        if (job.status() == JobStatus.CANCELLED) {
            return of(envId, Status.CANCELLED, job.id(), null);
        }
        if (error == null && json.has("too_large")) {
            return of(
                    envId,
                    Status.FAILED,
                    job.id(),
                    Failure.of(
                            "result_too_large",
                            "the job succeeded, but its result is too large to store and may include reverted updates",
                            "vt sites jobs logs " + job.id()));
        }
        UpdateResult result = RecordJson.read(json, UpdateResult.class);
        if (error == null) {
            return new SiteOutcome(
                    envId, statusOf(result), job.id(), result.updated(), result.reverted(), result.skipped(), null);
        }
        String cause = error.message();
        String reason = cause.codePointCount(0, cause.length()) <= MAX_REASON
                ? cause
                : cause.substring(0, cause.offsetByCodePoints(0, MAX_REASON)) + "...";
        List<Omitted> undone = Stream.concat(
                        result.reverted().stream(),
                        result.updated().stream().map(update -> new Omitted(update, reason)))
                .toList();
        boolean fits = Json.bytes(RecordJson.write(new UpdateResult(List.of(), undone, result.skipped(), null))).length
                < 48 * 1024;
        return error.code().equals("release_unhealthy") && !undone.isEmpty() && fits
                ? new SiteOutcome(envId, Status.REVERTED, job.id(), List.of(), undone, result.skipped(), null)
                : of(envId, Status.FAILED, job.id(), error);
    }

    private static Status statusOf(UpdateResult result) {
        if (!result.reverted().isEmpty()) {
            return Status.REVERTED;
        }
        if (!result.updated().isEmpty()) {
            return Status.UPDATED;
        }
        return result.skipped().isEmpty() ? Status.UP_TO_DATE : Status.SKIPPED;
    }

    SiteOutcome withoutJob() {
        return new SiteOutcome(siteEnvId, status, null, updated, reverted, skipped, error);
    }
}
