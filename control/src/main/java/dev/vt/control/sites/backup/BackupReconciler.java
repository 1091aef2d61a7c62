package dev.vt.control.sites.backup;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations.Outcome;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.storage.backuppolicy.BackupSubject;
import dev.vt.control.storage.backuppolicy.DrillScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fails the backups whose jobs ended without them, and queues scheduled backups, drills and cleanups. Runs on its reconciler thread only. */
final class BackupReconciler implements Reconciler {
    private static final Duration FAILED_RETENTION = Duration.ofDays(7);
    private static final Duration CLEANUP_INTERVAL = Duration.ofHours(6);

    private final ServerContext context;
    private final SiteBackups backups;
    private final SiteBackupAdapter adapter;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final BackupJob create;
    private final CleanupJob cleanup;
    /** By site. A new leader may repeat a cleanup early, which is harmless. */
    private final Map<String, Instant> recentCleanups = new HashMap<>();

    BackupReconciler(
            ServerContext context,
            SiteBackups backups,
            SiteBackupAdapter adapter,
            SiteEnvs envs,
            Jobs jobs,
            BackupJob create,
            CleanupJob cleanup) {
        this.context = context;
        this.backups = backups;
        this.adapter = adapter;
        this.envs = envs;
        this.jobs = jobs;
        this.create = create;
        this.cleanup = cleanup;
    }

    @Override
    public String name() {
        return "site-backups";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(1);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals("job.finished");
    }

    @Override
    public ReconcileReport reconcile() {
        Instant now = context.clock().instant();
        List<Outcome> outcomes = new ArrayList<>();
        backups.queries.unfinished().forEach(backup -> failIfOrphaned(backup).ifPresent(outcomes::add));
        List<BackupSubject> all = adapter.all();
        all.stream()
                .filter(subject -> subject.dueAt() != null && !subject.dueAt().isAfter(now))
                .forEach(subject -> outcomes.add(queue(envs.get(subject.id()))));
        outcomes.addAll(DrillScheduler.startDue(adapter, all, context.system(), now));
        recentCleanups
                .values()
                .removeIf(queuedAt -> queuedAt.plus(CLEANUP_INTERVAL).isBefore(now));
        for (SiteBackup backup : cleanup.obsolete()) {
            if (recentCleanups.putIfAbsent(backup.siteId(), now) == null) {
                outcomes.add(context.system()
                        .asSystem(name(), draft -> cleanup.enqueue(draft, envs.get(backup.siteEnvId()))));
            }
        }
        return ReconcileReport.of(all.size(), outcomes);
    }

    private Optional<Outcome> failIfOrphaned(SiteBackup backup) {
        Optional<Job> job = jobs.find(new OrgScope(backup.orgId()), backup.jobId());
        if (job.isPresent() && job.get().finishedAt() == null) {
            return Optional.empty();
        }
        String error = job.map(Job::error)
                .map(failure -> failure.message())
                .orElse("the job ended before the backup was complete");
        return Optional.of(context.system().asSystem(name(), draft -> {
            SiteBackup current = backups.queries.get(backup.id());
            if (current.status() == BackupStatus.PENDING || current.status() == BackupStatus.RUNNING) {
                current.append(
                        draft, new SiteBackupEvent.Failed(error, draft.now().plus(FAILED_RETENTION)));
            }
        }));
    }

    private Outcome queue(SiteEnv env) {
        BackupScope scope = backups.schedules.of(env).scope();
        return context.system().asSystem(name(), draft -> create.enqueue(draft, env, scope, BackupReason.SCHEDULED));
    }
}
