package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot, backup or restore job on a volume. It stays in the plan until the server has received its result;
 * removing it earlier cancels it. The node runs a job once, and reports the same result if asked again.
 *
 * @param jobId the id of the snapshot, backup or restore
 * @param volumeId the source volume, or the target of a restore
 * @param snapshotId for a backup: the snapshot to read
 * @param repository for a backup or restore: the volume's repository within the store,
 *     {@code <cluster_id>/<org_id>/<source volume id>}; the node gets the key and store from
 *     {@code NodePlane.JobCredentials}
 * @param backupId for a restore: the backup, found in the repository by its tag
 * @param plaintextSha256 for a restore: the expected digest of the data
 * @param obsolete for a backup: the ids of earlier backups to delete first, if they still exist
 * @param timeoutS seconds after which the job fails with {@code timeout}
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VolumeJob(
        String jobId,
        Kind kind,
        String volumeId,
        @Nullable String snapshotId,
        @Nullable String repository,
        @Nullable String backupId,
        @Nullable String plaintextSha256,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> obsolete,
        int timeoutS) {
    public VolumeJob {
        obsolete = obsolete == null ? List.of() : List.copyOf(obsolete);
    }

    /** Creates a job that deletes no earlier backups. */
    public VolumeJob(
            String jobId,
            Kind kind,
            String volumeId,
            @Nullable String snapshotId,
            @Nullable String repository,
            @Nullable String backupId,
            @Nullable String plaintextSha256,
            int timeoutS) {
        this(jobId, kind, volumeId, snapshotId, repository, backupId, plaintextSha256, List.of(), timeoutS);
    }

    /** The type of job. */
    public enum Kind {
        @JsonProperty("snapshot")
        SNAPSHOT,
        @JsonProperty("backup")
        BACKUP,
        @JsonProperty("restore")
        RESTORE
    }
}
