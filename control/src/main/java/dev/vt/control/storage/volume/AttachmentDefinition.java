package dev.vt.control.storage.volume;

import org.jspecify.annotations.Nullable;

/**
 * The immutable settings of an attachment.
 *
 * @param mountPath an absolute path that {@code MountPaths} accepts
 * @param managedBy {@code manifest} or {@code api}
 * @param manifestName the volume's name in the manifest; null if it has none
 */
public record AttachmentDefinition(
        String volumeId,
        String processType,
        String mountPath,
        boolean readOnly,
        String managedBy,
        @Nullable String manifestName) {
    AttachmentDefinition to(String otherVolumeId) {
        return new AttachmentDefinition(otherVolumeId, processType, mountPath, readOnly, managedBy, manifestName);
    }

    /** Returns the process type and path, for example {@code db:/var/lib/shop}. */
    String place() {
        return processType + ":" + mountPath;
    }
}
