package dev.vt.control.storage.volume;

import org.jspecify.annotations.Nullable;

/** The commands of a volume. */
sealed interface VolumeCommand {
    record Create(VolumeDefinition volume) implements VolumeCommand {}

    record Update(String name, boolean backupEnabled) implements VolumeCommand {}

    /** Rehomes the volume after its disk was moved to another node. */
    record Adopt(String nodeId, String pool) implements VolumeCommand {}

    /** Rehomes a lost volume, so that a restore can fill it. */
    record Restore(String nodeId, String pool, String restoreId) implements VolumeCommand {}

    record Resize(long sizeBytes) implements VolumeCommand {}

    /**
     * Deletes the volume.
     *
     * @param immediately whether to skip the undelete period and delete the backups too
     */
    record Delete(boolean immediately) implements VolumeCommand {}

    record Undelete() implements VolumeCommand {}

    /** Ends the undelete period, so that the node frees the data. */
    record EndHold() implements VolumeCommand {}

    /** The home node was deleted, so the data is lost. */
    record Lose() implements VolumeCommand {}

    /**
     * A status report from the home node.
     *
     * @param sizeBytes the size that the volume has on the node; 0 if it is unknown
     */
    record Report(
            VolumeStatus status,
            @Nullable String reasonCode,
            @Nullable String detail,
            long sizeBytes) implements VolumeCommand {
        Report(VolumeStatus status, @Nullable String reasonCode, @Nullable String detail) {
            this(status, reasonCode, detail, 0);
        }
    }
}
