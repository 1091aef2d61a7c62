package dev.vt.control.storage.job;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.kernel.Problem;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * Starts scheduled backups and drills, prunes backups beyond the retention count, deletes expired snapshots, and fails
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
    private final SystemMutations system;
    private final Clock clock;

    BackupReconciler(StateReader state, Volumes volumes, VolumeJobs jobs, SystemMutations system, Clock clock) {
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
                || eventType.startsWith("config.");
    }

    @Override
    public ReconcileReport reconcile() {
        Instant now = clock.instant();
        ClusterConfig config = jobs.settings();
        Run run = new Run();
        Map<String, List<BackupPlanner.Attempt>> attempts = state.read(BackupReconciler::attempts);
        if (!config.backup().stores().isEmpty()) {
            List<BackupPlanner.Candidate> candidates = candidates(attempts);
            BackupPlanner.due(
                            candidates,
                            config.backup().volumeEvery(),
                            config.backup().volumesAtOncePerNode(),
                            now)
                    .forEach(volume -> run.change(volume, draft -> start(draft, volume)));
            BackupPlanner.drills(
                            state.read(BackupReconciler::good),
                            state.read(BackupReconciler::drills),
                            config.backup().drillEvery(),
                            now)
                    .forEach(backup -> run.change(backup, draft -> drill(draft, backup)));
        }
        attempts.values().stream()
                .flatMap(each -> BackupPlanner.prunable(each, config.backup().volumeKeepLast()).stream())
                .limit(MAX_PER_PASS)
                .forEach(id -> run.change(id, draft -> prune(draft, id, "keep_last")));
        expired(
                        now.minus(config.storage().snapshotLife()),
                        now.minus(config.storage().backupSnapshotLife()))
                .forEach(id -> run.change(id, draft -> expire(draft, id)));
        overdue(now.minusSeconds(VolumeJobs.TRANSFER_TIMEOUT_S).minus(REPORT_WITHIN))
                .forEach(id -> run.change(id, draft -> timeOut(draft, id)));
        erasable(now.minus(config.storage().undeleteWithin())
                        .minus(config.retention().deletedBackups()))
                .forEach(id -> run.change(id, draft -> erase(draft, id)));
        return new ReconcileReport(attempts.size(), run.changed, run.problems);
    }

    /** Collects the results of one pass. */
    private final class Run {
        private final List<String> problems = new ArrayList<>();
        private int changed;

        void change(String id, Consumer<Draft> attempt) {
            switch (system.asSystem("storage", attempt)) {
                case SystemMutations.Outcome.Applied applied -> changed++;
                case SystemMutations.Outcome.Unchanged unchanged -> {}
                case SystemMutations.Outcome.Refused(Problem problem) ->
                    problems.add(id + ": " + problem.code().code());
            }
        }
    }

    private List<BackupPlanner.Candidate> candidates(Map<String, List<BackupPlanner.Attempt>> attempts) {
        List<BackupPlanner.Candidate> out = new ArrayList<>();
        Set<String> online = volumes.onlineHomes();
        for (Volume volume : volumes.backedUp()) {
            out.add(new BackupPlanner.Candidate(
                    volume.id(),
                    volume.definition().homeNodeId(),
                    online.contains(volume.definition().homeNodeId()),
                    attempts.getOrDefault(volume.id(), List.of())));
        }
        return out;
    }

    /** Returns all backups by volume id, newest first. */
    private static Map<String, List<BackupPlanner.Attempt>> attempts(Handle handle) {
        Map<String, List<BackupPlanner.Attempt>> out = new HashMap<>();
        handle.createQuery("SELECT id, volume_id, status, created_at, deleted_at FROM backups"
                        + " ORDER BY created_at DESC, id DESC")
                .map((row, context) -> out.computeIfAbsent(row.getString("volume_id"), key -> new ArrayList<>())
                        .add(new BackupPlanner.Attempt(
                                row.getString("id"),
                                JobState.of(row.getString("status")).orElseThrow(),
                                AggregateRow.instant(row, "created_at"),
                                AggregateRow.nullableInstant(row, "deleted_at") != null)))
                .list();
        return out;
    }

    private void start(Draft draft, String volumeId) {
        volumes.find(volumeId)
                .ifPresent(volume -> jobs.start(draft, volume, draft.newId("bak"), JobEvent.BackupCreated.SCHEDULE));
    }

    private static List<BackupPlanner.Good> good(Handle handle) {
        return handle.createQuery("SELECT id, org_id, volume_id, created_at, deleted_at FROM backups"
                        + " WHERE status = 'succeeded'")
                .map((row, context) -> new BackupPlanner.Good(
                        row.getString("org_id"),
                        row.getString("volume_id"),
                        row.getString("id"),
                        AggregateRow.instant(row, "created_at"),
                        AggregateRow.nullableInstant(row, "deleted_at") != null))
                .list();
    }

    private static List<BackupPlanner.Drill> drills(Handle handle) {
        return handle.createQuery("SELECT * FROM restores WHERE new_volume_name LIKE 'drill-%'")
                .map((row, context) -> Restore.of(row))
                .filter(Restore::isDrill)
                .map(restore -> new BackupPlanner.Drill(
                        Objects.requireNonNull(restore.row().orgId()),
                        restore.created().sourceVolumeId(),
                        restore.status().status(),
                        restore.row().createdAt()))
                .list();
    }

    private void drill(Draft draft, String backupId) {
        jobs.backup(backupId)
                .filter(backup ->
                        backup.usable() && jobs.keys().exists(backup.created().volumeId()))
                .ifPresent(backup -> {
                    String id = draft.newId("rst");
                    jobs.restore(draft, backup, id, Restore.drillName(id), null);
                });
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
