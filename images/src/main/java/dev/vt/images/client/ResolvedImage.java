package dev.vt.images.client;

import dev.vt.images.ImageConfig;
import dev.vt.images.ImageReference;
import dev.vt.images.OciDigest;
import dev.vt.images.Platform;
import java.util.List;
import java.util.Optional;

/**
 * The digests that an image reference resolved to at one point in time.
 *
 * @param reference as requested
 * @param indexDigest present if the tag named an index
 * @param digest the manifest for the requested platform; nodes pull only by this digest
 * @param platforms every platform that the image is published for, including the requested one
 * @param config the configuration for the requested platform
 * @param compressedBytes the total size of the layers
 */
public record ResolvedImage(
        ImageReference reference,
        Optional<OciDigest> indexDigest,
        OciDigest digest,
        List<PlatformDigest> platforms,
        ImageConfig config,
        long compressedBytes) {
    public ResolvedImage {
        platforms = List.copyOf(platforms);
    }

    /** One platform's manifest. */
    public record PlatformDigest(Platform platform, OciDigest digest) {}

    /**
     * Returns the digest that the tag points to: that of the index, if there is one. It is the same for two pushes of
     * the same content.
     */
    public OciDigest imageDigest() {
        return indexDigest.orElse(digest);
    }
}
