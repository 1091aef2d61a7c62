package dev.vt.control.storage.move;

import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import org.jspecify.annotations.Nullable;

/** The events of a volume move. */
sealed interface MoveEvent {
    EventCodec<MoveEvent> CODEC = EventCodec.of(MoveEvent.class, "volume_move");

    /**
     * The move started.
     *
     * @param attachmentId the volume's attachment; null if it has none
     * @param backupId the first backup
     */
    @EventType("volume_move.created")
    record Created(
            String volumeId,
            String sourceNodeId,
            String targetNodeId,
            @Nullable String attachmentId,
            String backupId) implements MoveEvent {}

    /**
     * The next step started.
     *
     * @param backupId the backup that the step creates, if any
     * @param restoreId the restore that the step creates, if any
     * @param newVolumeId the volume that the restore fills
     */
    @EventType("volume_move.advanced")
    record Advanced(
            MoveStep step,
            @Nullable String backupId,
            @Nullable String restoreId,
            @Nullable String newVolumeId) implements MoveEvent {
        static Advanced to(MoveStep step) {
            return new Advanced(step, null, null, null);
        }
    }

    @EventType("volume_move.ended")
    record Ended(
            @OneOf({"succeeded", "failed", "cancelled"}) MoveStatus status,
            @Text(max = 64) @Nullable String reasonCode,
            @Text(max = 512) @Nullable String detail)
            implements MoveEvent {}
}
