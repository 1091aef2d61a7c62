package dev.vt.control.storage.volumebackup;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** The events of snapshots, backups and restores. */
sealed interface JobEvent {
    /**
     * A snapshot was requested.
     *
     * @param purpose {@code user} or {@code backup}
     * @param kept whether it is exempt from expiry
     */
    record SnapshotCreated(
            String volumeId,
            String sourceNodeId,
            String purpose,
            boolean kept,
            @JsonInclude(NON_EMPTY) @Nullable String note)
            implements JobEvent {
        static final String USER = "user";
        static final String BACKUP = "backup";
    }

    record SnapshotDeleted() implements JobEvent {}

    /**
     * A backup was requested.
     *
     * @param cause {@code schedule} or {@code api}
     */
    record BackupCreated(String snapshotId, String volumeId, String storeKey, String cause) implements JobEvent {
        static final String SCHEDULE = "schedule";
        static final String API = "api";
    }

    /** The backup's data may be deleted from the store. */
    record BackupPruned(String policy) implements JobEvent {}

    record RestoreCreated(
            String backupId, String sourceVolumeId, String newVolumeId, String newVolumeName, String targetNodeId)
            implements JobEvent {}

    /**
     * The status of a job changed.
     *
     * @param sizeBytes bytes read or written; 0 if not reported
     * @param storedBytes bytes added to the store; 0 if not reported
     * @param consistency for a snapshot: {@code application} or {@code crash}
     * @param plaintextSha256 the digest of the data that was backed up or restored
     */
    record StatusChanged(
            JobState status,
            @JsonInclude(NON_EMPTY) @Nullable String reasonCode,
            @JsonInclude(NON_EMPTY) @Nullable String detail,
            @OmitEmpty long sizeBytes,
            @JsonProperty("ciphertext_bytes") @OmitEmpty long storedBytes,
            @JsonInclude(NON_EMPTY) @Nullable String consistency,
            @JsonInclude(NON_EMPTY) @Nullable String plaintextSha256)
            implements JobEvent {
        static StatusChanged failed(String reasonCode, @Nullable String detail) {
            return new StatusChanged(JobState.FAILED, reasonCode, detail, 0, 0, null, null);
        }
    }
}
