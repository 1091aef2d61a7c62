package dev.vt.images.registry;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.images.ImageReference;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.registry.RegistryException.Code;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Accepts a pushed manifest. Its blobs are located, fetched to this server and replicated to a majority of servers
 * before the manifest is added to the catalog. Runs on the request thread of the leader.
 */
final class ManifestReceiver {
    /**
     * An accepted manifest.
     *
     * @param subject the manifest that it refers to, if any
     * @param event the id of the event that makes it visible
     */
    record Accepted(OciDigest digest, Optional<OciDigest> subject, long event) {}

    private record Parts(Set<OciDigest> blobs, Set<OciDigest> manifests, Optional<OciDigest> subject) {}

    private final RegistryStore store;
    private final RegistryCatalog catalog;
    private final BlobPeers peers;

    ManifestReceiver(RegistryStore store, RegistryCatalog catalog, BlobPeers peers) {
        this.store = store;
        this.catalog = catalog;
        this.peers = peers;
    }

    /**
     * @param reference a tag, or the digest of the content
     * @throws RegistryException if the manifest is invalid, or {@code UNAVAILABLE} if the client should retry
     */
    Accepted take(RegistryAccess.Author author, String repository, String reference, String mediaType, byte[] content)
            throws IOException {
        OciDigest digest = OciDigest.of(content);
        boolean byDigest = OciDigest.isValid(reference);
        if (!byDigest && !ImageReference.isTag(reference)) {
            throw new RegistryException(Code.MANIFEST_INVALID, "the reference is neither a tag nor a sha256 digest");
        }
        if (byDigest && !reference.equals(digest.toString())) {
            throw new RegistryException(Code.DIGEST_INVALID, "manifest has the digest " + digest);
        }
        Parts parts = parts(mediaType, content);
        for (OciDigest child : parts.manifests()) {
            if (catalog.byDigest(repository, child, false).isEmpty()) {
                throw new RegistryException(
                        Code.MANIFEST_BLOB_UNKNOWN, "index references the unknown manifest " + child);
            }
        }
        List<BlobRef> blobs = locate(repository, parts.blobs());
        List<BlobRef> lacking = new ArrayList<>();
        for (BlobRef blob : blobs) {
            if (!store.hold(blob.digest())) {
                lacking.add(blob);
            }
        }
        if (!lacking.isEmpty() && !peers.fetch(lacking)) {
            throw new RegistryException(
                    Code.MANIFEST_BLOB_UNKNOWN, "manifest references a blob that no reachable server has");
        }
        store.put(digest, content);
        RegistryCatalog.Manifest manifest = new RegistryCatalog.Manifest(digest, mediaType, content.length);
        List<BlobRef> all = new ArrayList<>(blobs);
        all.add(manifest.content());
        peers.replicate(all);
        Optional<String> tag = byDigest ? Optional.empty() : Optional.of(reference);
        RegistryCatalog.Push push = new RegistryCatalog.Push(manifest, tag, blobs, parts.subject());
        return new Accepted(digest, parts.subject(), catalog.push(author, repository, push));
    }

    /** Returns the blobs with their actual sizes, ignoring the sizes in the manifest. */
    private List<BlobRef> locate(String repository, Set<OciDigest> digests) throws IOException {
        Map<OciDigest, Long> sizes = new LinkedHashMap<>();
        String uploadPath = catalog.uploadPath(repository);
        Set<OciDigest> elsewhere = new LinkedHashSet<>();
        for (OciDigest digest : digests) {
            OptionalLong uploaded = store.uploaded(uploadPath, digest);
            Optional<BlobRef> named = uploaded.isPresent() ? Optional.empty() : catalog.blob(repository, digest, false);
            if (uploaded.isPresent()) {
                sizes.put(digest, uploaded.getAsLong());
            } else if (named.isPresent()) {
                sizes.put(digest, named.get().size());
            } else {
                elsewhere.add(digest);
            }
        }
        if (!elsewhere.isEmpty()) {
            sizes.putAll(peers.uploads(uploadPath, elsewhere));
        }
        List<BlobRef> out = new ArrayList<>();
        for (OciDigest digest : digests) {
            Long size = sizes.get(digest);
            if (size == null) {
                throw unknown(digest);
            }
            out.add(new BlobRef(digest, size));
        }
        return out;
    }

    private static RegistryException unknown(OciDigest digest) {
        return new RegistryException(Code.MANIFEST_BLOB_UNKNOWN, "manifest references the unknown blob " + digest);
    }

    private static Parts parts(String mediaType, byte[] content) {
        JsonNode manifest;
        try {
            manifest = Json.parse(content);
        } catch (IllegalArgumentException e) {
            throw new RegistryException(Code.MANIFEST_INVALID, "manifest is not JSON");
        }
        if (manifest.path("schemaVersion").asInt() != 2) {
            throw new RegistryException(Code.MANIFEST_INVALID, "schemaVersion is not 2");
        }
        JsonNode named = manifest.path("mediaType");
        if (!named.isMissingNode() && !named.asText().equals(mediaType)) {
            throw new RegistryException(Code.MANIFEST_INVALID, "Content-Type is not the manifest's mediaType");
        }
        Set<OciDigest> blobs = new LinkedHashSet<>();
        Set<OciDigest> manifests = new LinkedHashSet<>();
        if (MediaTypes.INDEXES.contains(mediaType)) {
            manifest.path("manifests").forEach(child -> manifests.add(digestOf(child)));
        } else if (MediaTypes.MANIFESTS.contains(mediaType)) {
            blobs.add(digestOf(manifest.path("config")));
            manifest.path("layers").forEach(layer -> blobs.add(digestOf(layer)));
        } else {
            throw new RegistryException(Code.MANIFEST_INVALID, "not a media type of an image manifest or index");
        }
        if (blobs.size() > RegistryCatalog.MAX_BLOBS || manifests.size() > RegistryCatalog.MAX_BLOBS) {
            throw new RegistryException(
                    Code.MANIFEST_INVALID,
                    "manifest references more than " + RegistryCatalog.MAX_BLOBS + " blobs or manifests");
        }
        JsonNode subject = manifest.path("subject");
        return new Parts(blobs, manifests, subject.isObject() ? Optional.of(digestOf(subject)) : Optional.empty());
    }

    private static OciDigest digestOf(JsonNode descriptor) {
        String text = descriptor.path("digest").asText("");
        if (!OciDigest.isValid(text)) {
            throw new RegistryException(Code.MANIFEST_INVALID, "a descriptor has no sha256 digest");
        }
        return OciDigest.parse(text);
    }
}
