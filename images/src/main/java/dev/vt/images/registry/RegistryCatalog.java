package dev.vt.images.registry;

import dev.vt.images.OciDigest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The authoritative record of repositories, manifests, tags and the blobs that each manifest references. The content is
 * in a {@link RegistryStore}. Thread-safe.
 */
public interface RegistryCatalog {
    /**
     * The maximum number of blobs in one manifest. They are recorded in one event, whose payload is limited to 64 KiB.
     * Nodes accept at most 128 layers.
     */
    int MAX_BLOBS = 500;

    /**
     * A stored manifest.
     *
     * @param size in bytes, as pushed
     */
    record Manifest(OciDigest digest, String mediaType, long size) {
        public BlobRef content() {
            return new BlobRef(digest, size);
        }
    }

    /**
     * A push of a manifest.
     *
     * @param tag the tag to point at it; empty if it was pushed by digest
     * @param blobs the distinct blobs that it references, excluding the manifests of an index; at most
     *     {@value #MAX_BLOBS}
     * @param subject the manifest that it refers to, which need not exist
     */
    record Push(Manifest manifest, Optional<String> tag, List<BlobRef> blobs, Optional<OciDigest> subject) {
        public Push {
            blobs = List.copyOf(blobs);
        }
    }

    /** Returns the path under which the store records uploads. It changes when a repository's name is reused. */
    default String uploadPath(String repository) {
        return repository;
    }

    Optional<Manifest> byTag(String repository, String tag);

    /** @param deletedToo whether to include deleted manifests whose content is still retained */
    Optional<Manifest> byDigest(String repository, OciDigest digest, boolean deletedToo);

    /**
     * Finds a blob that a manifest of the repository references.
     *
     * @param deletedToo as in {@link #byDigest}
     */
    Optional<BlobRef> blob(String repository, OciDigest digest, boolean deletedToo);

    /** Returns at most {@code limit} sorted tags after {@code after}; empty if there is no such repository. */
    Optional<List<String>> tags(String repository, String after, int limit);

    /** Returns the manifests that refer to the subject, ordered by digest; none if the repository does not exist. */
    List<Manifest> referrers(String repository, OciDigest subject, int limit);

    /**
     * Records a manifest whose content is already stored and replicated.
     *
     * @return the id of the event that makes it visible
     * @throws RegistryException if it cannot be written now
     */
    long push(RegistryAccess.Author author, String repository, Push push);

    /** @throws RegistryException {@code MANIFEST_UNKNOWN} */
    long deleteTag(RegistryAccess.Author author, String repository, String tag);

    /**
     * Deletes a manifest and all tags that point to it.
     *
     * @throws RegistryException {@code MANIFEST_UNKNOWN}
     */
    long deleteManifest(RegistryAccess.Author author, String repository, OciDigest digest);

    /**
     * Waits until an event written on another server is visible here. Returns normally on timeout, since the write is
     * already committed.
     */
    void await(long event, Duration limit) throws InterruptedException;
}
