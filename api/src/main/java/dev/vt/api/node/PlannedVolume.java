package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;

/**
 * A volume in the plan of its home node. A volume that the plan does not list is left unchanged.
 *
 * @param volumeId {@code vol_…}
 * @param generation the volume's aggregate sequence; a higher one replaces a lower one
 * @param pool a pool of the node's inventory
 * @param sizeBytes a multiple of 1 MiB; a smaller device is grown while it is unused, and a larger one is never shrunk
 * @param filesystem {@code ext4}
 * @param fsUuid the file system's UUID, chosen by the server so that a repeated creation gives the same result
 * @param desired the desired state
 * @param snapshots the snapshots to retain; the node deletes all other completed ones
 */
@JsonNaming(SnakeCaseStrategy.class)
public record PlannedVolume(
        String volumeId,
        long generation,
        String pool,
        long sizeBytes,
        String filesystem,
        String fsUuid,
        Desired desired,
        List<String> snapshots) {
    public PlannedVolume {
        snapshots = List.copyOf(snapshots);
    }

    /** The desired state of a volume. */
    public enum Desired {
        /** Create an empty volume, once. Used until the server has received the report that it exists. */
        @JsonProperty("create")
        CREATE,
        /** Created and filled by the restore job that names it; nothing is created without that job. */
        @JsonProperty("restore")
        RESTORE,
        /**
         * The volume must exist. If it is missing, the node reports {@code not_on_node} and never creates a
         * replacement.
         */
        @JsonProperty("present")
        PRESENT,
        /** The device and its snapshots are deleted. No other state deletes data. */
        @JsonProperty("deleted")
        DELETED
    }
}
