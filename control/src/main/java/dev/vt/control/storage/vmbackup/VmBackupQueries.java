package dev.vt.control.storage.vmbackup;

import dev.vt.api.node.VmBackupJob;
import dev.vt.control.cluster.config.ConfigWatch;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.VmBackupLookup;
import dev.vt.control.compute.vm.state.RestorePoint;
import dev.vt.control.framework.overview.RunningOperation;
import dev.vt.control.framework.overview.Subject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Reads the view of VM backups. Stateless. */
public final class VmBackupQueries implements VmBackupLookup {
    private static final String NEWEST_FIRST = " ORDER BY created_at DESC, id DESC";

    @Override
    public Optional<RestorePoint> latest(Handle handle, String vmId) {
        return select(
                        handle,
                        "vm_id = ? AND status = 'succeeded' AND deleted_at IS NULL" + NEWEST_FIRST + " LIMIT 1",
                        vmId)
                .stream()
                .findFirst()
                .map(VmBackup::restorePoint);
    }

    @Override
    public Optional<Failure> lastFailure(Handle handle, String vmId) {
        return select(
                        handle,
                        "vm_id = ? AND status <> 'running' AND deleted_at IS NULL" + NEWEST_FIRST + " LIMIT 1",
                        vmId)
                .stream()
                .findFirst()
                .flatMap(backup -> Optional.ofNullable(backup.failure())
                        .map(failure -> new Failure(
                                backup.id(),
                                Objects.requireNonNull(backup.endedAt()),
                                failure.reasonCode(),
                                failure.detail())));
    }

    /** A node takes the backups of a VM one at a time, the oldest first. */
    @Override
    public Optional<VmBackupJob> job(Handle handle, Vm vm) {
        return select(handle, "vm_id = ? AND status = 'running' ORDER BY created_at, id", vm.id()).stream()
                .filter(backup -> VmBackupPlanner.superseded(backup, BackupSource.of(handle, vm))
                        .isEmpty())
                .findFirst()
                .map(backup -> {
                    VmBackupEvent.Purge purge = backup.created().purge();
                    return new VmBackupJob(
                            backup.id(),
                            backup.created().repository(),
                            ConfigWatch.asOf(handle).backup().vmMaxPause().toSeconds(),
                            purge == null ? null : new VmBackupJob.Purge(purge.repository(), purge.backupIds()));
                });
    }

    /** Returns the backup even if it is deleted, until it is purged. */
    static Optional<VmBackup> find(Handle handle, String id) {
        return select(handle, "id = ?", id).stream().findFirst();
    }

    /** Returns the backups of a VM, including deleted ones, newest first. */
    static List<VmBackup> of(Handle handle, String vmId) {
        return select(handle, "vm_id = ?" + NEWEST_FIRST, vmId);
    }

    /** Returns what {@link #of} returns, for each VM that has backups. */
    static Map<String, List<VmBackup>> byVm(Handle handle) {
        return select(handle, "TRUE" + NEWEST_FIRST).stream()
                .collect(Collectors.groupingBy(VmBackup::vmId, TreeMap::new, Collectors.toList()));
    }

    static List<RunningOperation> running(Handle handle) {
        return select(handle, "status = 'running' ORDER BY id").stream()
                .map(backup -> new RunningOperation(
                        backup.id(),
                        RunningOperation.Kind.BACKUP,
                        "backup",
                        Subject.inCluster(
                                Subject.Kind.VM, backup.vmId(), backup.created().vmName()),
                        false,
                        null,
                        backup.row().createdAt(),
                        "vt vms backups list " + backup.created().vmName()))
                .toList();
    }

    private static List<VmBackup> select(Handle handle, String condition, Object... arguments) {
        return handle.select("SELECT * FROM vm_backups WHERE " + condition, arguments)
                .map((row, context) -> VmBackup.of(row))
                .list();
    }
}
