package dev.vt.control.storage.vmbackup;

import dev.vt.control.compute.vm.state.RestorePoint.SavedDisk;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a VM backup. */
sealed interface VmBackupEvent {
    EventCodec<VmBackupEvent> CODEC = EventCodec.of(VmBackupEvent.class, "vm_backup");

    /**
     * @param runEpoch the VM's epoch when the backup started
     * @param repository the path within the store
     * @param purge deleted backups that this one removes from the store
     */
    @EventType("vm_backup.created")
    record Created(
            @Ref("id") @Text(min = 4, max = 64) String vmId,
            @Name String vmName,
            VmBackup.Trigger trigger,
            @Ref("id") @Text(min = 4, max = 64) String nodeId,
            @Range(min = 1) int runEpoch,
            @Text(max = 32) String arch,
            @Text(max = 32) String store,
            @Text(max = 256) String repository,
            @OmitEmpty List<SavedDisk> disks,
            @Nullable Purge purge)
            implements VmBackupEvent {
        public Created {
            disks = List.copyOf(disks);
        }
    }

    /** Backups in one repository. */
    record Purge(
            @Text(max = 256) String repository,
            @Size(max = 100) List<@Text(max = 64) String> backupIds) {
        public Purge {
            backupIds = List.copyOf(backupIds);
        }
    }

    /**
     * @param sizeBytes the length of the stream, which omits unused parts of the disks
     * @param storedBytes how much the store grew
     * @param warning why deleted backups were not removed from the store
     * @param pauseMs null if the VM was not paused
     */
    @EventType("vm_backup.succeeded")
    record Succeeded(
            @OneOf({"application", "crash"}) String consistency,
            @Range(min = 0) long sizeBytes,
            @Range(min = 0) long storedBytes,
            @Text(max = 64) String sha256,
            @Text(max = 512) @Nullable String warning,
            @Range(min = 0) @Nullable Long pauseMs)
            implements VmBackupEvent {}

    @EventType("vm_backup.failed")
    record Failed(
            @Text(max = 64) String reasonCode,
            @Text(max = 512) @Nullable String detail) implements VmBackupEvent {}

    /** The backup can no longer be restored. Its data is still in the store. */
    @EventType("vm_backup.deleted")
    record Deleted() implements VmBackupEvent {}

    /** The data of a deleted backup was removed from the store, or its key was destroyed. */
    @EventType("vm_backup.purged")
    record Purged() implements VmBackupEvent {}
}
