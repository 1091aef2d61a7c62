package dev.vt.control.storage.volume;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import org.jspecify.annotations.Nullable;

/** The events of a volume. */
sealed interface VolumeEvent {
    EventCodec<VolumeEvent> CODEC = EventCodec.of(VolumeEvent.class, "volume");

    @EventType("volume.created")
    record Created(@JsonUnwrapped VolumeDefinition volume) implements VolumeEvent {}

    @EventType("volume.updated")
    record Updated(
            @JsonInclude(NON_EMPTY) @Text(min = 1, max = 128) @Nullable
            String name,

            @Nullable Boolean backupEnabled) implements VolumeEvent {}

    /** The volume's disk was moved to another node. */
    @EventType("volume.adopted")
    record Adopted(
            String homeNodeId, @Text(min = 1, max = 64) String pool) implements VolumeEvent {}

    /** A backup is to replace the lost data, on another node. */
    @EventType("volume.restore_started")
    record RestoreStarted(
            String homeNodeId, @Text(min = 1, max = 64) String pool, String restoreId) implements VolumeEvent {}

    @EventType("volume.resized")
    record Resized(
            @Range(min = VolumeDefinition.MIN_BYTES, max = VolumeDefinition.MAX_BYTES)
            long sizeBytes) implements VolumeEvent {}

    /** The volume was deleted. Its data is retained for the undelete period. */
    @EventType("volume.deleted")
    record Deleted() implements VolumeEvent {}

    @EventType("volume.undeleted")
    record Undeleted() implements VolumeEvent {}

    @EventType("volume.status_changed")
    record StatusChanged(
            VolumeStatus status,

            @JsonInclude(NON_EMPTY) @Text(max = 64) @Nullable
            String reasonCode,

            @JsonInclude(NON_EMPTY) @Text(max = 512) @Nullable
            String detail)
            implements VolumeEvent {}
}
