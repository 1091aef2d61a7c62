package dev.vt.control.storage.job;

import org.jspecify.annotations.Nullable;

/** What happened to a snapshot, a backup or a restore (state.md §3). */
sealed interface JobEvent {
    /**
     * @param purpose {@code user} or {@code backup}
     * @param kept does not expire by itself
     */
    record SnapshotCreated(
            String volumeId,
            String sourceNodeId,
            String purpose,
            boolean kept,
            @Nullable String note) implements JobEvent {
        static final String USER = "user";
        static final String BACKUP = "backup";
    }

    record SnapshotDeleted() implements JobEvent {}

    /** @param cause {@code schedule} or {@code api} */
    record BackupCreated(String snapshotId, String volumeId, String storeKey, String cause) implements JobEvent {
        static final String SCHEDULE = "schedule";
        static final String API = "api";
    }

    /** Its bytes may go. */
    record BackupPruned(String policy) implements JobEvent {}

    record RestoreCreated(
            String backupId, String sourceVolumeId, String newVolumeId, String newVolumeName, String targetNodeId)
            implements JobEvent {}

    /**
     * @param sizeBytes read or written; 0: not said
     * @param storedBytes added to the store; 0: not said
     * @param consistency of a snapshot: {@code application} or {@code crash}
     * @param plaintextSha256 of what was backed up or restored
     */
    record StatusChanged(
            JobState status,
            @Nullable String reasonCode,
            @Nullable String detail,
            long sizeBytes,
            long storedBytes,
            @Nullable String consistency,
            @Nullable String plaintextSha256)
            implements JobEvent {
        static StatusChanged failed(String reasonCode, @Nullable String detail) {
            return new StatusChanged(JobState.FAILED, reasonCode, detail, 0, 0, null, null);
        }
    }
}
