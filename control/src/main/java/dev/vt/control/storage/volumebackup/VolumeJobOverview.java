package dev.vt.control.storage.volumebackup;

import dev.vt.control.cluster.config.section.BackupSection;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.RunningOperation;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.backuppolicy.Attempt;
import dev.vt.control.storage.backuppolicy.BackupPlanner;
import dev.vt.control.storage.backuppolicy.BackupSubject;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.Volumes;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reports failed and missing backups of volumes, failed restores and drills, and the unfinished jobs. Thread-safe. */
record VolumeJobOverview(
        StateReader state, Volumes volumes, VolumeJobs jobs, VolumeBackupAdapter adapter, Clock clock) {
    private static final Access READ = Access.org("volumes:read");
    private static final String UNFINISHED =
            " WHERE status IN ('queued', 'running') AND deleted_at IS NULL ORDER BY id";
    private static final String LAST_IF_FAILED = """
            SELECT * FROM (SELECT DISTINCT ON (%2$s) * FROM %1$s WHERE status IN ('succeeded', 'failed')
                           ORDER BY %2$s, created_at DESC, id DESC) AS newest
            WHERE status = 'failed'""";

    List<OverviewSource> sources() {
        return List.of(
                OverviewSource.problems("volume backups", READ, this::backupProblems),
                OverviewSource.problems("volume restores", READ, this::restoreProblems),
                OverviewSource.operations("volume snapshots, backups and restores", READ, this::operations));
    }

    private List<ActiveProblem> backupProblems() {
        Map<String, ActiveProblem> byVolume = new TreeMap<>();
        for (Backup backup : select(LAST_IF_FAILED.formatted("backups", "volume_id"), Backup::of)) {
            live(backup.created().volumeId())
                    .ifPresent(volume -> byVolume.put(
                            volume.id(),
                            ActiveProblem.error(
                                    "volume_backup_failed",
                                    volume.subject(),
                                    "the last backup of volume " + volume.name() + " failed",
                                    cause(backup.status()),
                                    backUp(volume))));
        }
        for (BackupSubject subject : adapter.all()) {
            if (BackupPlanner.isOverdue(subject, clock.instant())) {
                Instant last = subject.newestRestorable().map(Attempt::at).orElse(null);
                live(subject.id()).ifPresent(volume -> byVolume.putIfAbsent(volume.id(), overdue(volume, last)));
            }
        }
        return List.copyOf(byVolume.values());
    }

    private ActiveProblem overdue(Volume volume, @Nullable Instant last) {
        BackupSection config = jobs.settings().backup();
        String summary = "volume " + volume.name()
                + (last == null
                        ? " has no backup yet"
                        : " has no backup newer than " + last.truncatedTo(ChronoUnit.SECONDS));
        return ActiveProblem.warning(
                "volume_backup_overdue",
                volume.subject(),
                summary,
                config.stores().isEmpty()
                        ? "the cluster has no backup store; an operator must set backup.stores"
                        : null,
                backUp(volume));
    }

    private List<ActiveProblem> restoreProblems() {
        Instant recently = clock.instant().minus(ActiveProblem.FAILURE_SHOWN_FOR);
        return select(LAST_IF_FAILED.formatted("restores", "source_volume_id"), Restore::of).stream()
                .filter(restore ->
                        restore.isDrill() || restore.row().updatedAt().isAfter(recently))
                .flatMap(restore -> live(restore.created().sourceVolumeId())
                        .map(volume -> ActiveProblem.error(
                                restore.isDrill() ? "volume_drill_failed" : "volume_restore_failed",
                                volume.subject(),
                                "the last " + (restore.isDrill() ? "restore drill" : "restore") + " of volume "
                                        + volume.name() + " failed",
                                cause(restore.status()),
                                "vt volumes restores describe " + restore.id()))
                        .stream())
                .toList();
    }

    private List<RunningOperation> operations() {
        List<RunningOperation> all = new ArrayList<>();
        // The snapshot that a backup reads is a step of that backup.
        select("SELECT * FROM snapshots" + UNFINISHED, Snapshot::of).stream()
                .filter(Snapshot::users)
                .forEach(snapshot -> all.add(operation(
                        snapshot.row(),
                        RunningOperation.Kind.SNAPSHOT,
                        "snapshot",
                        snapshot.created().volumeId(),
                        snapshot.status(),
                        "vt volumes snapshots describe " + snapshot.id())));
        for (Backup backup : select("SELECT * FROM backups" + UNFINISHED, Backup::of)) {
            all.add(operation(
                    backup.row(),
                    RunningOperation.Kind.BACKUP,
                    "backup",
                    backup.created().volumeId(),
                    backup.status(),
                    "vt volumes backups describe " + backup.id()));
        }
        for (Restore restore : select("SELECT * FROM restores" + UNFINISHED, Restore::of)) {
            all.add(operation(
                    restore.row(),
                    RunningOperation.Kind.RESTORE,
                    restore.isDrill() ? "restore_drill" : "restore",
                    restore.created().sourceVolumeId(),
                    restore.status(),
                    "vt volumes restores describe " + restore.id()));
        }
        return all;
    }

    private RunningOperation operation(
            AggregateRow row,
            RunningOperation.Kind kind,
            String action,
            String volumeId,
            JobEvent.StatusChanged status,
            String command) {
        // A backup can be restored after retention has removed its volume from the view.
        String name = volumes.find(volumeId).map(Volume::name).orElse(volumeId);
        return new RunningOperation(
                row.id(),
                kind,
                action,
                new Subject(Subject.Kind.VOLUME, volumeId, name, row.owner()),
                status.status() == JobState.QUEUED,
                status.detail(),
                row.createdAt(),
                command);
    }

    private Optional<Volume> live(String volumeId) {
        return volumes.find(volumeId).filter(volume -> !volume.row().deleted());
    }

    private static String backUp(Volume volume) {
        return "vt volumes backups create " + volume.id();
    }

    private static @Nullable String cause(JobEvent.StatusChanged status) {
        return ActiveProblem.cause(status.detail(), status.reasonCode());
    }

    private <T> List<T> select(String sql, VolumeJobs.Row<T> reader) {
        return state.read(handle ->
                handle.createQuery(sql).map((row, context) -> reader.of(row)).list());
    }
}
