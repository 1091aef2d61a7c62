package dev.vt.control.sites.job;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.RunningOperation;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHosts;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reports the jobs that failed recently, and the unfinished ones. Thread-safe. */
record JobOverview(Jobs jobs, SiteEnvs envs, SiteHosts hosts, Clock clock) {
    private static final String NAME = "site jobs";
    private static final Access READ = Access.org("sites:read");
    /** Other sources report the failure of a backup or a drill, until a later one succeeds. */
    private static final Set<String> BACKUPS = Set.of("backup_create", "backup_drill");

    List<OverviewSource> sources() {
        return List.of(
                OverviewSource.problems(NAME, READ, this::problems),
                OverviewSource.operations(NAME, READ, this::operations));
    }

    private List<ActiveProblem> problems() {
        return jobs.lastFailedSince(clock.instant().minus(ActiveProblem.FAILURE_SHOWN_FOR)).stream()
                .filter(job ->
                        !BACKUPS.contains(job.type()) && !jobs.kind(job).reportsOwnFailure(job) && targetExists(job))
                .map(job -> ActiveProblem.warning(
                        "site_job_failed",
                        subject(job),
                        "the " + job.type() + " job of " + job.on().target() + " failed",
                        error(job),
                        "vt sites jobs logs " + job.id()))
                .toList();
    }

    private boolean targetExists(Job job) {
        OrgScope org = new OrgScope(job.orgId());
        String envId = job.on().siteEnvId();
        Optional<AggregateRow> target = envId == null
                ? hosts.find(org, job.on().hostId()).map(SiteHost::row)
                : envs.find(org, envId).map(SiteEnv::row);
        return target.filter(row -> !row.deleted()).isPresent();
    }

    private List<RunningOperation> operations() {
        return jobs.unfinished().stream()
                .map(job -> new RunningOperation(
                        job.id(),
                        RunningOperation.Kind.SITE_JOB,
                        job.type(),
                        subject(job),
                        job.status() == JobStatus.QUEUED,
                        job.error() == null ? null : "retry after: " + error(job),
                        job.row().createdAt(),
                        "vt sites jobs logs " + job.id() + " --follow"))
                .toList();
    }

    private static Subject subject(Job job) {
        JobTarget on = job.on();
        return on.siteEnvId() == null
                ? new Subject(
                        Subject.Kind.SITE_HOST,
                        on.hostId(),
                        on.target(),
                        job.row().owner())
                : new Subject(
                        Subject.Kind.SITE_ENV,
                        on.siteEnvId(),
                        on.target(),
                        job.row().owner());
    }

    private static @Nullable String error(Job job) {
        return job.error() == null ? null : job.error().message();
    }
}
