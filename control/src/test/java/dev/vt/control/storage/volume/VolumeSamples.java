package dev.vt.control.storage.volume;

import dev.vt.control.framework.resource.AggregateRow;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Sample volumes and attachments for unit tests. */
final class VolumeSamples {
    static final long GIB = 1L << 30;
    static final Instant AT = Instant.parse("2030-01-02T03:04:05Z");

    private VolumeSamples() {}

    static VolumeDefinition definition(String name, long sizeBytes) {
        return new VolumeDefinition(
                name,
                sizeBytes,
                "ext4",
                VolumeWriter.fsUuid("vol_" + name),
                "default",
                true,
                "node_a",
                null,
                VolumeDefinition.MANIFEST,
                name);
    }

    static Volume volume(String name, long sizeBytes) {
        return new Volume(
                row("vol_" + name), definition(name, sizeBytes), 1, true, VolumeStatus.AVAILABLE, null, null, AT, null);
    }

    static Attachment attachment(String name, String processType, String path, String managedBy) {
        return new Attachment(
                row("att_" + name),
                new AttachmentDefinition(
                        "vol_" + name,
                        processType,
                        path,
                        false,
                        managedBy,
                        managedBy.equals(VolumeDefinition.MANIFEST) ? name : null),
                false);
    }

    private static AggregateRow row(String id) {
        @Nullable Instant alive = null;
        return new AggregateRow(id, "org_1", "prj_1", "app_1", "env_1", 1, AT, AT, alive, 1);
    }
}
