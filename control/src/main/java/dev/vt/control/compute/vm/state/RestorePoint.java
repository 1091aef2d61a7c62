package dev.vt.control.compute.vm.state;

import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A complete backup of a VM, with everything that a restore needs to know about it.
 *
 * @param dataTime the backup contains every write that the VM had completed by this time
 * @param repository the path of its repository within the backup store
 * @param sha256 the digest of its stream
 * @param arch the architecture of the node that ran the VM; the disks are of no use on another
 * @param disks the data disks that it contains in addition to the root disk
 */
public record RestorePoint(
        @Ref("id") @Text(min = 4, max = 64) String backupId,
        Instant dataTime,
        @Text(max = 256) String repository,
        @Text(max = 64) String sha256,
        @Text(max = 32) String arch,
        @OmitEmpty List<SavedDisk> disks) {
    public RestorePoint {
        disks = List.copyOf(disks);
    }

    /** Describes a backup of the root disk alone. */
    public RestorePoint(String backupId, Instant dataTime, String repository, String sha256, String arch) {
        this(backupId, dataTime, repository, sha256, arch, List.of());
    }

    /** A data disk as it was when the backup started. */
    public record SavedDisk(
            @Ref("id") @Text(min = 4, max = 64) String diskId,
            @Name String name,
            @Range(min = 0) int slot,
            @Range(min = 1) long sizeBytes,
            @Text(max = 32) String pool) {
        public static SavedDisk of(Disk disk) {
            return new SavedDisk(disk.id(), disk.name(), disk.slot(), disk.sizeBytes(), disk.pool());
        }
    }

    /**
     * Returns the id in this backup of each attached disk that a restore overwrites, by its current id. A new VM has new
     * disks in the same slots. An existing VM's disk is left alone if it was attached after the backup.
     */
    public Map<String, String> sourcesOf(List<Disk> attached, boolean newVm) {
        Map<String, String> sources = new HashMap<>();
        for (Disk disk : attached) {
            disks.stream()
                    .filter(saved -> newVm
                            ? saved.slot() == disk.slot()
                            : saved.diskId().equals(disk.id()) && disk.wasAttachedAt(dataTime))
                    .forEach(saved -> sources.put(disk.id(), saved.diskId()));
        }
        return sources;
    }
}
