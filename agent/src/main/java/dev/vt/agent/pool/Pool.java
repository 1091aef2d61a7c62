package dev.vt.agent.pool;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the devices of volumes and their snapshots. Calls block, possibly for as long as copying a device takes.
 * Thread-safe, but calls for one volume must not overlap. An id not of the form {@code prefix_lowercase} causes an
 * {@code IllegalArgumentException}.
 */
public interface Pool {
    String name();

    /** Returns the id of a pool that was created through the API. */
    Optional<String> id();

    /** Returns the pool's properties. Only the space figures are read on each call. */
    Facts facts();

    /**
     * The properties of a pool.
     *
     * @param kind {@code dir}
     * @param method how snapshots are taken: {@code reflink} or {@code copy}
     * @param degraded why the pool accepts no new volumes; null if it is healthy
     */
    record Facts(
            String kind,
            String method,
            long capacityBytes,
            long freeBytes,
            @Nullable String degraded) {
        /** Returns whether less than 20 % is free, which raises a node condition. */
        public boolean isLow() {
            return freeBytes * 5 < capacityBytes;
        }

        /** Returns whether less than 10 % is free, which blocks new devices and snapshots. */
        public boolean isFull() {
            return freeBytes * 10 < capacityBytes;
        }
    }

    /** Returns whether a VM must be paused while a snapshot is taken. */
    boolean pausesWriters();

    /** Returns the path of a volume's device, or empty if it is not in this pool. */
    Optional<Path> device(String volumeId);

    /** Returns the ids of all devices; none if the pool is not mounted. */
    List<String> deviceIds();

    /** Returns the size of a device in bytes. */
    long size(String volumeId);

    /**
     * Stages a new device, replacing any leftover staged device of the volume.
     *
     * @throws PoolException {@code POOL_LOW_SPACE}, or {@code DRIVER_ERROR} if the volume already exists or the pool is
     *     degraded
     */
    StagedDevice stage(String volumeId, long bytes);

    /** Like {@link #stage}, but the commit replaces an existing device. No VM may be using that. */
    StagedDevice stageReplacement(String volumeId, long bytes);

    /**
     * Stages a temporary copy of a device.
     *
     * @throws PoolException {@code POOL_LOW_SPACE}, {@code NOT_ON_NODE}
     */
    DeviceCopy stageCopy(String volumeId);

    /**
     * Extends a device with zeros. A smaller size is a bug and causes an {@code IllegalStateException}.
     *
     * @throws PoolException {@code BUSY} if a VM is using it
     */
    void grow(String volumeId, long bytes);

    /**
     * Returns whether no VM is using the device.
     *
     * @throws PoolException {@code NOT_ON_NODE}
     */
    boolean isFree(String volumeId);

    /**
     * Deletes a device and its snapshots, if they exist.
     *
     * @throws PoolException {@code BUSY} if a VM is using it
     */
    void delete(String volumeId);

    /** Returns the path of a snapshot, which is read-only. */
    Optional<Path> snapshot(String volumeId, String snapshotId);

    List<String> snapshots(String volumeId);

    /**
     * Returns a temporary, writable copy of a snapshot, which must be closed and never committed. The call may overlap
     * with others for the volume.
     *
     * @param copyId distinguishes concurrent copies
     * @throws PoolException {@code POOL_LOW_SPACE}, {@code CANCELLED}
     */
    StagedDevice copySnapshot(Path snapshot, String copyId, BooleanSupplier cancelled);

    /**
     * Takes a snapshot of a device.
     *
     * @param cancelled polled during the copy
     * @return the size of the snapshot
     * @throws PoolException {@code POOL_LOW_SPACE}, {@code NOT_ON_NODE}, {@code CANCELLED}
     */
    long takeSnapshot(String volumeId, String snapshotId, BooleanSupplier cancelled);

    /**
     * Stages a snapshot that arrives from another node. The device need not exist yet.
     *
     * @param base a snapshot in this pool that provides the initial content; null for zeros
     * @throws PoolException {@code POOL_LOW_SPACE}, {@code CANCELLED}
     */
    StagedDevice stageSnapshot(
            String volumeId, String snapshotId, long bytes, @Nullable Path base, BooleanSupplier cancelled);

    /**
     * Creates or atomically replaces a device with a copy of another device or a snapshot.
     *
     * @param source a file in this pool that is not written during the copy
     * @param cancelled polled during the copy
     * @return the size of the device
     * @throws PoolException {@code POOL_LOW_SPACE}, {@code CANCELLED}, or {@code BUSY} if a VM is using the device to
     *     be replaced
     */
    long fill(String volumeId, Path source, BooleanSupplier cancelled);

    void deleteSnapshot(String volumeId, String snapshotId);

    /** Deletes staged devices left by a crashed agent. Must be called first. */
    void removeStaged();
}
