package dev.vt.control.postgres.api;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.RestoreWindow;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.control.storage.backuppolicy.BackupKind;
import dev.vt.control.storage.backuppolicy.BackupPolicy;
import dev.vt.control.storage.backuppolicy.BackupStatus;
import dev.vt.control.storage.backuppolicy.Drill;
import dev.vt.control.storage.backuppolicy.RunStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Puts databases in the place of their volumes in the backup overview. Thread-safe. */
public record DatabaseBackupStatus(Services services) {
    private static final int RETRY_SECONDS = 60;

    /** A volume that has backups of its own remains. The copies of drills and previews need none, and are left out. */
    public List<BackupStatus> replaceVolumes(List<BackupStatus> visible) {
        Map<String, BackupStatus> rows = new TreeMap<>();
        visible.forEach(row -> rows.put(row.id(), row));
        for (Database database : services.databases().live()) {
            List<BackupStatus> volumes = services.volumes().ownedOrAttached(database.envId()).stream()
                    .map(volume -> rows.get(volume.id()))
                    .filter(Objects::nonNull)
                    .toList();
            volumes.stream()
                    .filter(volume -> !volume.policy().hasSchedule() && volume.lastBackup() == null)
                    .forEach(volume -> rows.remove(volume.id()));
            if (!volumes.isEmpty() && !database.isDrill() && !database.isTemporary()) {
                rows.put(database.id(), status(database));
            }
        }
        return List.copyOf(rows.values());
    }

    private BackupStatus status(Database database) {
        ClusterConfig config = services.config().get();
        Optional<Instant> until = services.databases().window(database).map(RestoreWindow::until);
        String base = database.baseBackups().isEmpty()
                ? ""
                : database.baseBackups().getLast().id();
        return new BackupStatus(
                BackupKind.DATABASE,
                database.id(),
                database.name(),
                database.row().orgId(),
                new BackupPolicy(
                        (int) config.postgres().baseBackupEvery().toSeconds(),
                        null,
                        null,
                        (int) config.postgres().restoreWindow().toDays(),
                        RETRY_SECONDS,
                        (int) config.backup().drillEvery().toDays(),
                        null),
                until.map(time -> new BackupStatus.LastBackup(base, time)).orElse(null),
                null,
                database.lastDrill() == null ? null : drill(database.id(), database.lastDrill()),
                problem(database, until.orElse(null)));
    }

    /** A database records neither the base backup of a drill nor, once it has ended, its start. */
    private static Drill drill(String databaseId, Database.Run run) {
        return new Drill(
                run.id(),
                databaseId,
                "",
                run.id(),
                RunStatus.valueOf(run.status().name()),
                run.updatedAt(),
                Database.Run.isRunning(run) ? null : run.updatedAt(),
                null,
                run.detail());
    }

    private BackupStatus.@Nullable Finding problem(Database database, @Nullable Instant until) {
        String describe = "vt postgres describe " + database.name();
        if (services.archives().storeFor(database).isEmpty()) {
            return new BackupStatus.Finding(
                    BackupStatus.Code.NO_STORE,
                    "the cluster has no backup store, so no backups are taken",
                    DatabaseOverview.ADD_STORE);
        }
        if (services.databases().observation(database.id()).backupError() instanceof String error) {
            return new BackupStatus.Finding(BackupStatus.Code.BACKUP_FAILED, error, describe);
        }
        if (until != null && services.context().clock().instant().isAfter(until.plus(DatabaseOverview.MAX_LAG))) {
            return new BackupStatus.Finding(BackupStatus.Code.BACKUP_OVERDUE, "its restore window is behind", describe);
        }
        Database.Run drill = database.lastDrill();
        return drill == null || drill.status() != Database.Run.Status.FAILED
                ? null
                : new BackupStatus.Finding(
                        BackupStatus.Code.DRILL_FAILED,
                        "the last restore drill failed: " + drill.detail(),
                        "vt postgres drill " + database.name() + " --wait");
    }
}
