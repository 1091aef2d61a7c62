package dev.vt.control.apps.registry;

import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobRef;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A manifest as the log knows it; its bytes are a file (ADR 48).
 *
 * @param sizeBytes of the manifest
 * @param blobs what it names, in its order
 * @param subject the manifest that it says something about, or null
 */
record PushedManifest(
        OciDigest digest,
        String mediaType,
        long sizeBytes,
        List<BlobRef> blobs,
        @Nullable OciDigest subject) {
    PushedManifest {
        blobs = List.copyOf(blobs);
    }
}
