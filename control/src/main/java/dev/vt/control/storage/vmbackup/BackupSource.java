package dev.vt.control.storage.vmbackup;

import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.state.RestorePoint.SavedDisk;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.compute.vmdisk.Disks;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a VM that decide whether it can be backed up.
 *
 * @param nodeId null if it has no disk yet
 * @param operation null if it is idle
 * @param disks the attached data disks, sorted by slot
 * @param lastAttachedAt when the latest of them was attached; {@link Instant#MIN} if there is none
 */
record BackupSource(
        @Nullable String nodeId,
        int runEpoch,
        VmStatus status,
        VmOperation.@Nullable Kind operation,
        List<SavedDisk> disks,
        Instant lastAttachedAt) {
    static BackupSource of(Handle handle, Vm vm) {
        List<Disk> attached = Disks.attached(handle, vm.id());
        return new BackupSource(
                vm.place() == null || !vm.diskExists() ? null : vm.place().nodeId(),
                vm.runEpoch(),
                vm.status(),
                vm.operation() == null ? null : vm.operation().kind(),
                attached.stream().map(SavedDisk::of).toList(),
                attached.stream()
                        .map(disk -> Objects.requireNonNull(disk.attachment()).since())
                        .max(Instant::compareTo)
                        .orElse(Instant.MIN));
    }

    /** Whether the backup has exactly the data disks that are attached. A restore skips a disk that was attached again since. */
    boolean hasDisksOf(VmBackup backup) {
        return ids(disks).equals(ids(backup.created().disks())) && !lastAttachedAt.isAfter(backup.dataTime());
    }

    private static List<String> ids(List<SavedDisk> disks) {
        return disks.stream().map(SavedDisk::diskId).toList();
    }

    /** Whether it has a disk and is not between two states. */
    boolean isSettled() {
        return nodeId != null
                && operation == null
                && (status == VmStatus.RUNNING || status == VmStatus.PAUSED || status == VmStatus.STOPPED);
    }
}
