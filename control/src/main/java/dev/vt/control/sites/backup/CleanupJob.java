package dev.vt.control.sites.backup;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobKind;
import dev.vt.control.sites.job.JobRun;
import dev.vt.control.sites.job.JobTarget;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.storage.backuppolicy.BackupPlanner;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Expires the backups of a site that its policies no longer retain, and frees their space. It does not contact the host, which may no longer exist. */
final class CleanupJob extends JobKind<NoFields, CleanupJob.Result> {
    record Result(int deleted) {}

    /** Bounds the size of a batch of events. The next job deletes the rest. */
    private static final int MAX_BACKUPS = 100;

    /** restic reports no progress while it prunes. */
    private static final Duration PRUNE_ALLOWANCE = Duration.ofMinutes(30);

    private final SiteBackups backups;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final InstantSource clock;

    CleanupJob(SiteBackups backups, SiteEnvs envs, Jobs jobs, InstantSource clock) {
        super("backup_cleanup", NoFields.class, Result.class);
        this.backups = backups;
        this.envs = envs;
        this.jobs = jobs;
        this.clock = clock;
    }

    /** @param env any environment of the site, deleted or not */
    String enqueue(Draft draft, SiteEnv env) {
        return jobs.enqueue(
                draft,
                this,
                env.orgId(),
                new JobTarget(env.siteName(), env.hostId(), env.siteId(), null, null),
                new NoFields());
    }

    /** Returns the backups of all sites that a job would delete. */
    List<SiteBackup> obsolete() {
        Instant now = clock.instant();
        return backups.queries.ofEnvsToClean(now, backups.schedules.policies.withKeepLast()).stream()
                .collect(groupingBy(SiteBackup::siteEnvId))
                .entrySet()
                .stream()
                .flatMap(ofEnv -> expired(envs.get(ofEnv.getKey()), ofEnv.getValue(), now))
                .filter(backups.repositories::canDelete)
                .sorted(Comparator.comparing(SiteBackup::id))
                .toList();
    }

    private Stream<SiteBackup> expired(SiteEnv env, List<SiteBackup> ofEnv, Instant now) {
        List<BackupPlanner.Stored> stored = ofEnv.stream()
                .sorted(Comparator.comparing(
                                (SiteBackup backup) -> Objects.requireNonNullElse(backup.takenAt(), Instant.EPOCH))
                        .thenComparing(SiteBackup::id)
                        .reversed())
                .map(backup -> stored(env, backup))
                .toList();
        Set<String> ids = Set.copyOf(BackupPlanner.expired(backups.schedules.policy(env), stored, now));
        return ofEnv.stream().filter(backup -> ids.contains(backup.id()));
    }

    /** A backup that an interrupted job has marked as expired is deleted whatever its date. */
    private static BackupPlanner.Stored stored(SiteEnv env, SiteBackup backup) {
        boolean completed = backup.status() == BackupStatus.COMPLETED;
        return new BackupPlanner.Stored(
                backup.id(),
                completed && backup.reason() == BackupReason.SCHEDULED,
                backup.status() == BackupStatus.EXPIRED ? Instant.EPOCH : backup.retainUntil(),
                completed && backup.scope() == BackupScope.FULL && !env.row().deleted());
    }

    @Override
    protected boolean background() {
        return true;
    }

    @Override
    protected Result run(JobRun run, NoFields params) {
        List<SiteBackup> obsolete = obsolete().stream()
                .filter(backup -> backup.siteId().equals(run.job().on().siteId()))
                .limit(MAX_BACKUPS)
                .toList();
        // The status changes first, so that no restore starts from a backup that is partly deleted.
        run.commit(draft -> obsolete.stream()
                .filter(backup -> backup.status() == BackupStatus.COMPLETED)
                .forEach(backup -> backup.append(draft, new SiteBackupEvent.Expired())));
        run.allow(PRUNE_ALLOWANCE);
        obsolete.stream()
                .filter(backup -> backup.store() != null)
                .collect(groupingBy(backup -> requireNonNull(backup.store())))
                .forEach((store, stored) -> backups.repositories.forget(stored, run::stopped));
        run.commit(draft -> obsolete.forEach(
                backup -> backups.queries.get(backup.id()).append(draft, new SiteBackupEvent.Deleted())));
        run.log("deleted " + obsolete.size() + " expired backups");
        return new Result(obsolete.size());
    }

    @Override
    protected void succeeded(Draft draft, Job job, NoFields params, Result result) {
        String siteId = requireNonNull(job.on().siteId());
        if (result.deleted() > 0
                && envs.ofSite(siteId).isEmpty()
                && backups.queries.ofSite(siteId).isEmpty()) {
            backups.repositories.destroyKey(draft, siteId);
        }
    }
}
