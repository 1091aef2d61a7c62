package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Work on a volume that ends (storage.md §4–§6). It stays in the plan until the server has heard its end; the node runs a job once and
 * tells the end again when asked again. A job that the plan drops is cancelled.
 *
 * @param jobId the id of the snapshot, backup or restore that it makes
 * @param volumeId the volume read, or for a restore the one written
 * @param snapshotId for a backup: what is read
 * @param repository for a backup or restore: the volume's repository within the store,
 *     {@code <cluster_id>/<org_id>/<source volume id>}; key and store come by {@code NodePlane.JobCredentials}
 * @param backupId for a restore: the backup, found in the repository by its tag
 * @param plaintextSha256 for a restore: what the bytes must be
 * @param obsolete for a backup: ids of earlier ones whose bytes are freed first, if they are still there
 * @param timeoutS seconds until it has failed with {@code timeout}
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

    /** One that frees nothing. */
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

    /** What it does. */
    public enum Kind {
        @JsonProperty("snapshot")
        SNAPSHOT,
        @JsonProperty("backup")
        BACKUP,
        @JsonProperty("restore")
        RESTORE
    }
}
