package dev.vt.control.storage.volume;

import org.jspecify.annotations.Nullable;

/**
 * Everything an attachment is; it never changes.
 *
 * @param mountPath absolute, as {@code RT20} allows it
 * @param managedBy {@code manifest} or {@code api}
 * @param manifestName what the manifest calls the volume; null: it does not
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

    /** {@code db:/var/lib/shop}. */
    String place() {
        return processType + ":" + mountPath;
    }
}
