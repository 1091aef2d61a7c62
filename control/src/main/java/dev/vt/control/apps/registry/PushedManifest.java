package dev.vt.control.apps.registry;

import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobRef;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a manifest in the event log. Its content is stored as a file (ADR 48).
 *
 * @param sizeBytes the size of the manifest itself
 * @param blobs the blobs that it references, in order
 * @param subject the manifest that it refers to, or null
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
