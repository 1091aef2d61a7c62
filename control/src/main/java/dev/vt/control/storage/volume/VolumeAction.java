package dev.vt.control.storage.volume;

import org.jspecify.annotations.Nullable;

/** A step of a deploy (manifest.md M3). */
public sealed interface VolumeAction {
    /** @param processType that mounts it; null: none does */
    record Create(
            String manifestName,
            long sizeBytes,
            boolean backupEnabled,
            @Nullable String processType) implements VolumeAction {}

    record Grow(Volume volume, long sizeBytes) implements VolumeAction {}

    record SetBackup(Volume volume, boolean enabled) implements VolumeAction {}

    record Detach(Attachment attachment) implements VolumeAction {}

    /** @param volume null: the one that the same plan creates under the name */
    record Attach(String manifestName, @Nullable Volume volume, String processType, String mountPath, boolean readOnly)
            implements VolumeAction {}
}
