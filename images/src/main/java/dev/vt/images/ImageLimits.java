package dev.vt.images;

import java.time.Duration;

/**
 * Limits on the resources that one image may consume on a node.
 *
 * @param compressedBytes total size of the layers as stored, known from the manifest; does not apply to a single uncompressed layer
 * @param uncompressedBytes total size of the layers' tar streams
 * @param layers number of layers in one manifest
 * @param entries number of tar headers in all layers
 * @param layerTime timeout for pulling one layer
 * @param imageTime timeout for pulling and building one image
 */
public record ImageLimits(
        long compressedBytes, long uncompressedBytes, int layers, int entries, Duration layerTime, Duration imageTime) {
    public static final ImageLimits DEFAULT =
            new ImageLimits(10L << 30, 50L << 30, 128, 2_000_000, Duration.ofMinutes(5), Duration.ofMinutes(30));
}
