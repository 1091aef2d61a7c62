package dev.vt.agent.pool;

import java.util.function.BooleanSupplier;

/**
 * A temporary copy of a device, which has no content until its first update. Nothing is synced. Used by one platform thread.
 *
 * @param file close it to delete the copy, and never commit it
 * @param isReflink whether an update takes the same short time for any amount of data
 */
public record DeviceCopy(StagedDevice file, boolean isReflink, Updater updater) {
    /** Makes the copy equal to the device, provided that the device does not change meanwhile. */
    @FunctionalInterface
    public interface Updater {
        /**
         * @param cancelled polled during the update, from any thread
         * @throws PoolException {@code POOL_LOW_SPACE} or {@code CANCELLED}; the copy must then be discarded
         */
        void update(BooleanSupplier cancelled);
    }
}
