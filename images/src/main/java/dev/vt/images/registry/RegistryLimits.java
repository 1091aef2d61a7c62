package dev.vt.images.registry;

import java.time.Duration;

/**
 * Limits of the built-in registry.
 *
 * @param maxBlobBytes the maximum size of a blob
 * @param maxUploads the maximum number of unfinished uploads
 * @param uploadIdle an upload that is idle for this long is discarded
 */
public record RegistryLimits(long maxBlobBytes, int maxUploads, Duration uploadIdle) {
    public static final RegistryLimits DEFAULT = new RegistryLimits(10L << 30, 256, Duration.ofHours(1));
}
