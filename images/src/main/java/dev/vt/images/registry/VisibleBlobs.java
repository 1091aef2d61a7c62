package dev.vt.images.registry;

import dev.vt.images.OciDigest;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds the blobs that are visible in a repository: those that its manifests reference, and those uploaded to it on
 * this server. Thread-safe.
 */
record VisibleBlobs(RegistryStore store, RegistryCatalog catalog) {
    /** @param deletedToo whether to include blobs that only deleted manifests reference */
    Optional<BlobRef> find(String repository, OciDigest digest, boolean deletedToo) throws IOException {
        Optional<BlobRef> named = catalog.blob(repository, digest, deletedToo);
        if (named.isPresent()) {
            return named;
        }
        OptionalLong uploaded = store.uploaded(catalog.uploadPath(repository), digest);
        return uploaded.isPresent() ? Optional.of(new BlobRef(digest, uploaded.getAsLong())) : Optional.empty();
    }
}
