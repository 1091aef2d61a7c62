package dev.vt.control.storage.volume;

import org.jspecify.annotations.Nullable;

/**
 * The settings of a volume.
 *
 * @param name unique in the org
 * @param sizeBytes a multiple of 1 MiB, at least 1 GiB
 * @param filesystem {@code ext4}
 * @param fsUuid the UUID of its file system
 * @param pool its pool on the home node
 * @param homeNodeId the node that stores it; changes only by adoption
 * @param restoreId the restore that fills it; null if it starts blank
 * @param managedBy {@code manifest} or {@code api}
 * @param manifestName its name in the environment's manifest; null if it has none
 */
public record VolumeDefinition(
        String name,
        long sizeBytes,
        String filesystem,
        String fsUuid,
        String pool,
        boolean backupEnabled,
        String homeNodeId,
        @Nullable String restoreId,
        String managedBy,
        @Nullable String manifestName) {
    public static final String MANIFEST = "manifest";
    public static final String API = "api";
    public static final String FILESYSTEM = "ext4";
    public static final long MIN_BYTES = 1L << 30;
    public static final long MAX_BYTES = 64L << 40;
    public static final long STEP_BYTES = 1L << 20;

    VolumeDefinition at(String nodeId, String newPool) {
        return new VolumeDefinition(
                name,
                sizeBytes,
                filesystem,
                fsUuid,
                newPool,
                backupEnabled,
                nodeId,
                restoreId,
                managedBy,
                manifestName);
    }

    VolumeDefinition with(String newName, boolean backup, long size) {
        return new VolumeDefinition(
                newName, size, filesystem, fsUuid, pool, backup, homeNodeId, restoreId, managedBy, manifestName);
    }
}
