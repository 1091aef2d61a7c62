package dev.vt.control.storage.volume;

import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.ShortName;
import dev.vt.control.framework.json.Schema.Text;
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
        @ShortName String processType,
        @Text(min = 2, max = 1024, pattern = "^/") String mountPath,
        boolean readOnly,

        @OneOf({VolumeDefinition.MANIFEST, VolumeDefinition.API})
        String managedBy,

        @ShortName @Nullable String manifestName) {
    AttachmentDefinition to(String otherVolumeId) {
        return new AttachmentDefinition(otherVolumeId, processType, mountPath, readOnly, managedBy, manifestName);
    }

    /** Returns the process type and path, for example {@code db:/var/lib/shop}. */
    String place() {
        return processType + ":" + mountPath;
    }
}
