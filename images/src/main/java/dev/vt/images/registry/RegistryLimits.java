package dev.vt.images.registry;

import dev.vt.images.ImageLimits;
import java.time.Duration;

/**
 * Limits of the built-in registry.
 *
 * @param maxBlobBytes the maximum size of an uploaded blob
 * @param maxStoredBytes the maximum size of any blob, including the layer of an imported disk
 * @param maxUploads the maximum number of unfinished uploads
 * @param uploadIdle an upload that is idle for this long is discarded
 */
public record RegistryLimits(long maxBlobBytes, long maxStoredBytes, int maxUploads, Duration uploadIdle) {
    public static final RegistryLimits DEFAULT =
            new RegistryLimits(10L << 30, ImageLimits.DEFAULT.uncompressedBytes(), 256, Duration.ofHours(1));

    public RegistryLimits(long maxBlobBytes, int maxUploads, Duration uploadIdle) {
        this(maxBlobBytes, maxBlobBytes, maxUploads, uploadIdle);
    }
}
