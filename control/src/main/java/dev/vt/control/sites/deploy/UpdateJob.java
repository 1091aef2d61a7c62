package dev.vt.control.sites.deploy;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.sites.backup.BackupReason;
import dev.vt.control.sites.backup.SiteBackups;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobKind;
import dev.vt.control.sites.job.JobRun;
import dev.vt.control.sites.release.ReleaseKind;
import dev.vt.control.sites.release.ReleaseSource;
import dev.vt.control.sites.release.SiteReleases;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.site.SiteState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Updates WordPress, plugins and themes, after a backup. */
public final class UpdateJob extends JobKind<UpdateJob.Params, UpdateResult> {
    /** @param runId the update run that queued the job. Its selection may name plugins and themes that this site lacks. */
    public record Params(
            String releaseId,
            UpdateRequest selection,
            @Nullable String runId) {}

    private final SiteReleases releases;
    private final SiteBackups backups;

    UpdateJob(SiteReleases releases, SiteBackups backups) {
        super("env_update", Params.class, UpdateResult.class);
        this.releases = releases;
        this.backups = backups;
    }

    @Override
    protected Optional<SiteState> stateWhileRunning() {
        return Optional.of(SiteState.DEPLOYING);
    }

    @Override
    protected boolean reportsOwnFailure(Job job) {
        return params(job).runId() != null;
    }

    @Override
    protected UpdateResult run(JobRun run, Params params) {
        // A later attempt must record the release that an earlier one may have rolled out.
        if (params.runId() != null && run.job().attempt() == 1 && isUpToDate(run, params.selection())) {
            run.log("there is nothing to update");
            return new UpdateResult(List.of(), List.of(), List.of(), null);
        }
        backups.take(run, run.env(), BackupReason.UPDATE);
        run.allowForDataOf(run.env());
        return super.run(run, params);
    }

    /** Most sites of a run have no update on most days, and then need no backup. */
    private static boolean isUpToDate(JobRun run, UpdateRequest selection) {
        return selection.coreVersion() == null
                && run
                        .query(run.env(), "updates", new NoFields())
                        .as(SiteDeployFeature.AvailableUpdates.class)
                        .items()
                        .stream()
                        .noneMatch(selection::includes);
    }

    @Override
    protected void succeeded(Draft draft, Job job, Params params, UpdateResult result) {
        record(draft, job, result);
    }

    @Override
    protected void failed(Draft draft, Job job, Params params, Failure failure, HostResult reported) {
        record(draft, job, reported.as(UpdateResult.class));
    }

    private void record(Draft draft, Job job, UpdateResult result) {
        Stream<String> reverted = result.reverted().stream()
                .map(omitted -> "reverted " + omitted.update().name());
        String description = Stream.concat(reverted, result.updated().stream().map(Update::describe))
                .collect(Collectors.joining(", "));
        releases.recordRollout(draft, job, ReleaseKind.UPDATE, ReleaseSource.of(description), result.rollout());
    }
}
