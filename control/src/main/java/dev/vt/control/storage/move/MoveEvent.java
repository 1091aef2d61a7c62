package dev.vt.control.storage.move;

import org.jspecify.annotations.Nullable;

/** The events of a volume move. */
sealed interface MoveEvent {
    /**
     * The move started.
     *
     * @param attachmentId the volume's attachment; null if it has none
     * @param backupId the first backup
     */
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
    record Advanced(
            MoveStep step,
            @Nullable String backupId,
            @Nullable String restoreId,
            @Nullable String newVolumeId) implements MoveEvent {
        static Advanced to(MoveStep step) {
            return new Advanced(step, null, null, null);
        }
    }

    record Ended(
            MoveStatus status,
            @Nullable String reasonCode,
            @Nullable String detail) implements MoveEvent {}
}
