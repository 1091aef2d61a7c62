package dev.vt.control.storage.volume;

import org.jspecify.annotations.Nullable;

/** A change to volumes or attachments that a deploy makes. */
public sealed interface VolumeAction {
    /**
     * Creates a volume.
     *
     * @param processType the process that mounts it; null if none does
     */
    record Create(
            String manifestName,
            long sizeBytes,
            boolean backupEnabled,
            @Nullable String processType) implements VolumeAction {}

    record Grow(Volume volume, long sizeBytes) implements VolumeAction {}

    record SetBackup(Volume volume, boolean enabled) implements VolumeAction {}

    record Detach(Attachment attachment) implements VolumeAction {}

    /**
     * Attaches a volume.
     *
     * @param volume null for the volume that the same plan creates under this name
     */
    record Attach(String manifestName, @Nullable Volume volume, String processType, String mountPath, boolean readOnly)
            implements VolumeAction {}
}
