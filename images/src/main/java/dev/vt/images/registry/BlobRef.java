package dev.vt.images.registry;

import dev.vt.images.OciDigest;

/**
 * The digest and size of a blob.
 *
 * @param size in bytes
 */
public record BlobRef(OciDigest digest, long size) {
    public BlobRef {
        if (size < 0) {
            throw new IllegalArgumentException("a blob size must not be negative");
        }
    }
}
