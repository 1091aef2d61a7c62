package dev.vt.control.storage.move;

import org.jspecify.annotations.Nullable;

/** What happened to a move (state.md §3). */
sealed interface MoveEvent {
    /**
     * @param attachmentId by which a process has the volume; null: none has
     * @param backupId the first backup
     */
    record Created(
            String volumeId,
            String sourceNodeId,
            String targetNodeId,
            @Nullable String attachmentId,
            String backupId) implements MoveEvent {}

    /**
     * The next step began.
     *
     * @param backupId that it makes; null: none
     * @param restoreId that it makes; null: none
     * @param newVolumeId that the restore fills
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
