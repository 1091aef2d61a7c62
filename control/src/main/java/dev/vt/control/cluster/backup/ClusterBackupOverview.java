package dev.vt.control.cluster.backup;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.RunningOperation;
import dev.vt.control.framework.overview.Subject;
import java.util.List;

/** Reports a failed backup file of the control plane, and those that are being written. Thread-safe. */
record ClusterBackupOverview(ClusterBackups backups) {
    private static final String NAME = "control plane backups";
    private static final Access READ = Access.operator("cluster:read");

    List<OverviewSource> sources() {
        return List.of(
                OverviewSource.problems(NAME, READ, this::problems),
                OverviewSource.operations(NAME, READ, this::operations));
    }

    private List<ActiveProblem> problems() {
        return backups
                .newestEnded()
                .filter(backup -> backup.status() == ClusterBackup.Status.FAILED)
                .map(backup -> ActiveProblem.error(
                        "cluster_backup_failed",
                        Subject.CLUSTER,
                        "the last backup of the control plane failed",
                        backup.reason(),
                        "vt cluster backups create"))
                .stream()
                .toList();
    }

    private List<RunningOperation> operations() {
        return backups.in(ClusterBackup.Status.REQUESTED).stream()
                .map(backup -> new RunningOperation(
                        backup.id(),
                        RunningOperation.Kind.BACKUP,
                        "backup",
                        Subject.CLUSTER,
                        false,
                        null,
                        backup.row().createdAt(),
                        "vt cluster backups list"))
                .toList();
    }
}
