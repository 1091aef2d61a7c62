package dev.vt.images.rootfs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.images.Descriptor;
import dev.vt.images.DurableFiles;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.ImageLimits;
import dev.vt.images.ImageManifest;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.client.RegistryClient;
import dev.vt.images.rootfs.CacheGrants.Tenant;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * A node's store of manifests, configurations and layers, by digest. A file is added only after its digest is verified.
 * Thread-safe; it runs one download per digest and tenant, and at most four concurrently.
 */
final class BlobStore {
    private static final int MAX_DOWNLOADS = 4;

    private final Path blobs;
    private final Path partial;
    private final ImageLimits limits;
    private final Clock clock;
    private final CacheGrants grants;
    private final SharedWork<String, Path> downloads = new SharedWork<>("blob-download");
    private final Semaphore downloadSlots = new Semaphore(MAX_DOWNLOADS);

    BlobStore(Path directory, CacheGrants grants, ImageLimits limits, Clock clock) throws IOException {
        this.grants = grants;
        this.blobs = Files.createDirectories(directory.resolve("blobs"));
        this.partial = Files.createDirectories(directory.resolve("partial").resolve("blobs"));
        this.limits = limits;
        this.clock = clock;
    }

    /** A blob as a file; downloaded unless it is cached and the tenant may use it. */
    Path fetch(RegistryClient.Repository from, Descriptor blob, Tenant tenant) throws InterruptedException {
        Path file = path(blob.digest());
        if (isUsable(blob.digest(), tenant)) {
            return file;
        }
        // Bytes that were received with credentials are resumed only by the same tenant.
        String name = blob.digest().hex() + (tenant.authenticated() ? "." + tenant.fileName() : "");
        return downloads.run(name, limits.imageTime(), () -> {
            if (!isUsable(blob.digest(), tenant)) {
                downloadSlots.acquire();
                try {
                    Path growing = partial.resolve(name);
                    from.download(blob, growing, limits.layerTime());
                    keep(growing, blob.digest(), tenant);
                } finally {
                    downloadSlots.release();
                }
            }
            return file;
        });
    }

    /** Returns the manifest of an image, from the cache or the registry. */
    ImageManifest manifest(RegistryClient.Repository from, OciDigest digest, Tenant tenant)
            throws IOException, InterruptedException {
        Path file = path(digest);
        if (!isUsable(digest, tenant)) {
            byte[] content = from.manifest(digest.toString()).content();
            parse(content);
            Path temporary = Files.createTempFile(partial, "manifest-", "");
            Files.write(temporary, content);
            keep(temporary, digest, tenant);
        }
        byte[] content = Files.readAllBytes(file);
        if (!OciDigest.of(content).equals(digest)) {
            delete(digest);
            throw new ImageException(ImageFailure.NETWORK, "a cached manifest was damaged and will be fetched again");
        }
        return parse(content);
    }

    /** Returns the manifest if it is cached, to determine which blobs an image needs. */
    Optional<ImageManifest> cachedManifest(OciDigest digest) throws IOException {
        Path file = path(digest);
        return Files.exists(file) ? Optional.of(parse(Files.readAllBytes(file))) : Optional.empty();
    }

    void delete(OciDigest digest) throws IOException {
        Files.deleteIfExists(path(digest));
    }

    Path directory() {
        return blobs;
    }

    private ImageManifest parse(byte[] content) {
        JsonNode mediaType = Json.parse(content).path("mediaType");
        return ImageManifest.parse(mediaType.asText(MediaTypes.OCI_MANIFEST), content, limits);
    }

    private boolean isUsable(OciDigest digest, Tenant tenant) {
        return isCached(path(digest)) && grants.allows(digest.hex(), tenant);
    }

    private boolean isCached(Path file) {
        if (!Files.exists(file)) {
            return false;
        }
        touch(file);
        return true;
    }

    private void touch(Path file) {
        try {
            Files.setLastModifiedTime(file, FileTime.from(clock.instant()));
        } catch (IOException e) {
            throw new ImageException(ImageFailure.BUILDER, "the image cache cannot be written", e);
        }
    }

    private synchronized void keep(Path finished, OciDigest digest, Tenant tenant) throws IOException {
        Path target = path(digest);
        try {
            if (!tenant.authenticated()) {
                grants.makePublic(digest.hex());
            } else if (!Files.exists(target) || !grants.isPublic(digest.hex())) {
                grants.grant(digest.hex(), tenant);
            }
            Files.setPosixFilePermissions(finished, PosixFilePermissions.fromString("rw-r--r--"));
            DurableFiles.publish(finished, target);
        } catch (IOException e) {
            throw new ImageException(ImageFailure.DISK_FULL, "a blob could not be stored", e);
        }
    }

    private Path path(OciDigest digest) {
        return blobs.resolve(digest.hex());
    }
}
