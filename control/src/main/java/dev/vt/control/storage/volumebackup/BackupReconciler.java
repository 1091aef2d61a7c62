package dev.vt.control.storage.volumebackup;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.storage.backuppolicy.Attempt;
import dev.vt.control.storage.backuppolicy.BackupPlanner;
import dev.vt.control.storage.backuppolicy.BackupSubject;
import dev.vt.control.storage.backuppolicy.DrillScheduler;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.kernel.Problem;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Starts scheduled backups and drills, prunes expired backups, deletes expired snapshots, and fails
 * jobs whose node never reported a result. Runs on its reconciler thread only.
 */
final class BackupReconciler implements Reconciler {
    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final int MAX_PER_PASS = 100;

    /** The time allowed for a report to arrive after the job's own timeout. */
    private static final Duration REPORT_WITHIN = Duration.ofMinutes(30);

    private final StateReader state;
    private final Volumes volumes;
    private final VolumeJobs jobs;
    private final VolumeBackupAdapter adapter;
    private final SystemMutations system;
    private final Clock clock;

    BackupReconciler(
            StateReader state,
            Volumes volumes,
            VolumeJobs jobs,
            VolumeBackupAdapter adapter,
            SystemMutations system,
            Clock clock) {
        this.adapter = adapter;
        this.state = state;
        this.volumes = volumes;
        this.jobs = jobs;
        this.system = system;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "volume-backups";
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals("backup.status_changed")
                || eventType.equals("node.state_changed")
                || eventType.startsWith("backup_policy.")
                || eventType.startsWith("config.");
    }

    @Override
    public ReconcileReport reconcile() {
        Instant now = clock.instant();
        ClusterConfig config = jobs.settings();
        Run run = new Run();
        Map<String, List<Attempt>> attempts = adapter.attempts(null);
        if (!config.backup().stores().isEmpty()) {
            List<Volume> live = volumes.all();
            List<BackupSubject> subjects = adapter.subjects(live, attempts);
            BackupPlanner.toStart(candidates(live, subjects), config.backup().volumesAtOncePerNode(), now)
                    .forEach(volume -> run.change(volume, draft -> start(draft, volume)));
            DrillScheduler.startDue(adapter, subjects, system, now).forEach(outcome -> run.count("drill", outcome));
        }
        Instant retention = RetentionTime.now(state, clock);
        adapter.expired(attempts, retention).stream()
                .limit(MAX_PER_PASS)
                .forEach(id -> run.change(id, draft -> prune(draft, id, "keep_last")));
        expired(
                        retention.minus(config.storage().snapshotLife()),
                        retention.minus(config.storage().backupSnapshotLife()))
                .forEach(id -> run.change(id, draft -> expire(draft, id)));
        overdue(now.minusSeconds(VolumeJobs.TRANSFER_TIMEOUT_S).minus(REPORT_WITHIN))
                .forEach(id -> run.change(id, draft -> timeOut(draft, id)));
        erasable(retention
                        .minus(config.storage().undeleteWithin())
                        .minus(config.retention().deletedBackups()))
                .forEach(id -> run.change(id, draft -> erase(draft, id)));
        return new ReconcileReport(attempts.size(), run.changed, run.problems);
    }

    /** Collects the results of one pass. */
    private final class Run {
        private final List<String> problems = new ArrayList<>();
        private int changed;

        void change(String id, Consumer<Draft> attempt) {
            count(id, system.asSystem("storage", attempt));
        }

        void count(String id, SystemMutations.Outcome outcome) {
            switch (outcome) {
                case SystemMutations.Outcome.Applied applied -> changed++;
                case SystemMutations.Outcome.Unchanged unchanged -> {}
                case SystemMutations.Outcome.Refused(Problem problem) ->
                    problems.add(id + ": " + problem.code().code());
            }
        }
    }

    private List<BackupPlanner.Candidate> candidates(List<Volume> live, List<BackupSubject> subjects) {
        Set<String> online = volumes.onlineHomes();
        Map<String, String> homes = live.stream()
                .collect(Collectors.toMap(
                        Volume::id, volume -> volume.definition().homeNodeId()));
        return subjects.stream()
                .map(subject -> {
                    String nodeId = Objects.requireNonNull(homes.get(subject.id()));
                    return new BackupPlanner.Candidate(
                            subject.id(),
                            nodeId,
                            online.contains(nodeId) ? subject.dueAt() : null,
                            BackupPlanner.isRunning(subject.backups()));
                })
                .toList();
    }

    private void start(Draft draft, String volumeId) {
        volumes.find(volumeId)
                .ifPresent(volume -> jobs.start(draft, volume, draft.newId("bak"), JobEvent.BackupCreated.SCHEDULE));
    }

    private void prune(Draft draft, String backupId, String policy) {
        jobs.backup(backupId).filter(backup -> !backup.row().deleted()).ifPresent(backup -> {
            draft.expect(backup.key(), backup.row().resourceVersion());
            draft.append(
                    VolumeJobs.event(backup.key(), backup.owner(), new JobEvent.BackupPruned(policy), backup.id()));
        });
    }

    private List<String> expired(Instant users, Instant backups) {
        return state.read(handle -> handle.createQuery("""
                        SELECT id FROM snapshots WHERE deleted_at IS NULL AND status IN ('succeeded', 'failed')
                          AND ((purpose = 'user' AND NOT kept AND created_at < :users)
                            OR (purpose = 'backup' AND created_at < :backups)
                            OR status = 'failed' AND created_at < :users)
                        ORDER BY id LIMIT :most""")
                .bind("users", users.atOffset(ZoneOffset.UTC))
                .bind("backups", backups.atOffset(ZoneOffset.UTC))
                .bind("most", MAX_PER_PASS)
                .mapTo(String.class)
                .list());
    }

    private void expire(Draft draft, String snapshotId) {
        jobs.snapshot(snapshotId).ifPresent(snapshot -> {
            draft.expect(snapshot.key(), snapshot.row().resourceVersion());
            draft.decided(
                    JobDecider.deleteSnapshot(
                            snapshot.row().deleted(), snapshot.status().status(), null),
                    event -> VolumeJobs.event(snapshot.key(), snapshot.owner(), event, null));
            jobs.reading(snapshotId)
                    .ifPresent(backup -> jobs.report(
                            draft, backup, JobEvent.StatusChanged.failed("timeout", "the snapshot expired")));
        });
    }

    private List<String> overdue(Instant before) {
        return state.read(handle -> handle.createQuery("""
                        SELECT id FROM backups WHERE status IN ('queued', 'running') AND created_at < :before
                        UNION ALL SELECT id FROM restores WHERE status IN ('queued', 'running') AND created_at < :before
                        UNION ALL SELECT id FROM snapshots WHERE status IN ('queued', 'running') AND purpose = 'user'
                          AND created_at < :before
                        LIMIT :most""")
                .bind("before", before.atOffset(ZoneOffset.UTC))
                .bind("most", MAX_PER_PASS)
                .mapTo(String.class)
                .list());
    }

    private void timeOut(Draft draft, String jobId) {
        JobEvent.StatusChanged timeout =
                JobEvent.StatusChanged.failed("timeout", "the node did not report a result before the deadline");
        jobs.backup(jobId).ifPresent(backup -> jobs.report(draft, backup, timeout));
        jobs.restore(jobId).ifPresent(restore -> jobs.report(draft, restore, timeout));
        jobs.snapshot(jobId)
                .ifPresent(snapshot -> jobs.report(draft, snapshot.created().sourceNodeId(), snapshot.id(), timeout));
    }

    /**
     * Returns the freed volumes that still have backups, if those are past their retention or the volume was deleted
     * with its backups.
     */
    private List<String> erasable(Instant deletedBefore) {
        return state.read(handle -> {
            List<String> withBackups = handle.createQuery(
                            "SELECT DISTINCT volume_id FROM backups WHERE deleted_at IS NULL AND status IN ('succeeded', 'failed')")
                    .mapTo(String.class)
                    .list();
            return Volumes.freedAmong(handle, withBackups, deletedBefore, MAX_PER_PASS);
        });
    }

    /** Prunes the backups and destroys their key, which makes every copy of them unreadable. */
    private void erase(Draft draft, String volumeId) {
        state.read(handle -> handle.createQuery(
                                "SELECT id FROM backups WHERE volume_id = :volume AND deleted_at IS NULL ORDER BY id LIMIT 200")
                        .bind("volume", volumeId)
                        .mapTo(String.class)
                        .list())
                .forEach(id -> prune(draft, id, "volume_deleted"));
        jobs.keys().destroy(draft, volumeId);
    }
}
