package dev.vt.images.registry;

import dev.vt.images.DurableFiles;
import dev.vt.images.OciDigest;
import dev.vt.images.registry.RegistryException.Code;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Stores the content of blobs and manifests on this server's disk. Thread-safe.
 *
 * <pre>
 * blobs/ab/abcd…                     content, named by its SHA-256; the mtime is the time of the last hold
 * incoming/abcd…                     a partial transfer from another server; resumed after a restart
 * repositories/NAME/_blobs/abcd…     empty marker: the blob was uploaded to or mounted into this repository here
 * uploads/UUID                       an unfinished upload; deleted at restart
 * </pre>
 *
 * <p>Path components of repository names never start with an underscore, so {@code _blobs} cannot clash.
 */
public final class RegistryStore {
    private final Path root;
    private final RegistryLimits limits;
    private final Clock clock;
    private final Map<String, BlobUpload> uploads = new ConcurrentHashMap<>();
    /** Prevents a {@link #hold} between the age check of a file and its deletion. */
    private final ReentrantLock deleting = new ReentrantLock();

    public RegistryStore(Path root, RegistryLimits limits, Clock clock) throws IOException {
        this.root = root;
        this.limits = limits;
        this.clock = clock;
        DurableFiles.deleteTree(uploadsDirectory());
        for (Path directory : List.of(
                root.resolve("blobs"), root.resolve("incoming"), root.resolve("repositories"), uploadsDirectory())) {
            Files.createDirectories(directory);
        }
    }

    /** The file of a blob or manifest, if it is here. */
    public Optional<Path> file(OciDigest digest) {
        Path file = blobFile(digest);
        return Files.exists(file) ? Optional.of(file) : Optional.empty();
    }

    /** The size of a blob that was uploaded to the repository at this server and is still kept. */
    public OptionalLong uploaded(String repository, OciDigest digest) throws IOException {
        return Files.exists(blobLink(repository, digest)) ? size(digest) : OptionalLong.empty();
    }

    private OptionalLong size(OciDigest digest) throws IOException {
        try {
            return OptionalLong.of(Files.size(blobFile(digest)));
        } catch (NoSuchFileException e) {
            return OptionalLong.empty();
        }
    }

    /**
     * Restarts the retention period during which the blob is kept even if nothing references it.
     *
     * @return whether this server has the blob
     */
    public boolean hold(OciDigest digest) throws IOException {
        deleting.lock();
        try {
            Files.setLastModifiedTime(blobFile(digest), FileTime.from(clock.instant()));
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } finally {
            deleting.unlock();
        }
    }

    /**
     * Returns the file for a transfer from another server. The caller must ensure that only one thread uses it at a
     * time.
     */
    public Path incoming(OciDigest digest) {
        return root.resolve("incoming").resolve(digest.hex());
    }

    /**
     * Moves the {@link #incoming} file, whose digest the caller has verified, into the store. Durable when it returns.
     */
    public void adopt(OciDigest digest) throws IOException {
        publishBlob(incoming(digest), digest);
    }

    /** Returns the maximum size of a stored blob. Clients may upload less. */
    public long maxBlobBytes() {
        return limits.maxStoredBytes();
    }

    public long usableBytes() throws IOException {
        return Files.getFileStore(root).getUsableSpace();
    }

    /** Stores a manifest or another small blob. Durable when it returns. */
    public void put(OciDigest digest, byte[] content) throws IOException {
        Path temporary = uploadsDirectory().resolve(UUID.randomUUID().toString());
        Files.write(temporary, content);
        publishBlob(temporary, digest);
    }

    /** Stores a blob that the server itself produces. Nothing remains if reading fails. Durable when it returns. */
    public BlobRef add(InputStream content) throws IOException {
        Path file = uploadsDirectory().resolve(UUID.randomUUID().toString());
        try {
            BlobUpload upload = new BlobUpload("", file, limits.maxStoredBytes(), clock.instant());
            upload.append(content);
            OciDigest digest = upload.finish();
            publishBlob(file, digest);
            return new BlobRef(digest, upload.size());
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /**
     * Deletes unreferenced blobs, partial transfers and upload markers that were last modified before a given time.
     *
     * @param named the referenced blobs, which are kept regardless of age
     * @return the number of blobs and partial transfers deleted
     */
    public int collect(Set<OciDigest> named, Instant before) throws IOException {
        int gone = 0;
        for (Path file : files(root.resolve("blobs"))) {
            String name = String.valueOf(file.getFileName());
            if (!OciDigest.isValid("sha256:" + name) || !named.contains(new OciDigest(name))) {
                gone += deleteIfOlder(file, before) ? 1 : 0;
            }
        }
        for (Path file : files(root.resolve("incoming"))) {
            gone += deleteIfOlder(file, before) ? 1 : 0;
        }
        for (Path link : files(root.resolve("repositories"))) {
            deleteIfOlder(link, before);
        }
        return gone;
    }

    private boolean deleteIfOlder(Path file, Instant before) throws IOException {
        deleting.lock();
        try {
            return Files.getLastModifiedTime(file).toInstant().isBefore(before) && Files.deleteIfExists(file);
        } catch (NoSuchFileException e) {
            return false;
        } finally {
            deleting.unlock();
        }
    }

    /** Lists the files below a directory, skipping those that concurrent pushes move away. */
    private static List<Path> files(Path directory) throws IOException {
        List<Path> out = new ArrayList<>();
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile()) {
                    out.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
        return out;
    }

    void deleteUpload(String repository, OciDigest digest) throws IOException {
        if (!Files.deleteIfExists(blobLink(repository, digest))) {
            throw new RegistryException(Code.BLOB_UNKNOWN, "blob unknown to repository");
        }
    }

    String startUpload(String repository) throws IOException {
        Instant now = clock.instant();
        dropIdleUploads(now);
        if (uploads.size() >= limits.maxUploads()) {
            throw new RegistryException(Code.TOOMANYREQUESTS, "too many unfinished uploads");
        }
        String id = UUID.randomUUID().toString();
        uploads.put(id, new BlobUpload(repository, uploadsDirectory().resolve(id), limits.maxBlobBytes(), now));
        return id;
    }

    long uploadSize(String repository, String id) {
        return upload(repository, id).size();
    }

    /**
     * Appends to an upload.
     *
     * @param offset the offset that the client expects, or −1 if it sent none
     * @return the new size
     */
    long append(String repository, String id, long offset, InputStream body) throws IOException {
        BlobUpload upload = upload(repository, id);
        upload.enter(clock.instant());
        try {
            at(upload, offset);
            upload.append(body);
            return upload.size();
        } finally {
            upload.leave();
        }
    }

    /**
     * Appends the last bytes, verifies the digest and makes the blob visible. A wrong digest ends the upload.
     *
     * @param offset as for {@link #append}
     * @return the size in bytes
     */
    long finish(String repository, String id, long offset, InputStream body, OciDigest expected) throws IOException {
        BlobUpload upload = upload(repository, id);
        upload.enter(clock.instant());
        try {
            at(upload, offset);
            upload.append(body);
            uploads.remove(id);
            if (!upload.finish().equals(expected)) {
                throw new RegistryException(Code.DIGEST_INVALID, "content does not match the digest " + expected);
            }
            publishBlob(upload.file(), expected);
            link(repository, expected);
            return upload.size();
        } finally {
            upload.leave();
            if (!uploads.containsKey(id)) {
                Files.deleteIfExists(upload.file());
            }
        }
    }

    private static void at(BlobUpload upload, long offset) {
        if (offset >= 0 && offset != upload.size()) {
            throw new RegistryException(Code.BLOB_UPLOAD_INVALID, "upload is at offset " + upload.size());
        }
    }

    void cancelUpload(String repository, String id) throws IOException {
        BlobUpload upload = upload(repository, id);
        upload.enter(clock.instant());
        try {
            uploads.remove(id);
            Files.deleteIfExists(upload.file());
        } finally {
            upload.leave();
        }
    }

    /** Makes a stored blob visible in a repository. */
    void link(String repository, OciDigest digest) throws IOException {
        Path link = blobLink(repository, digest);
        Files.createDirectories(link.resolveSibling("."));
        DurableFiles.write(link, new byte[0]);
    }

    private BlobUpload upload(String repository, String id) {
        BlobUpload upload = uploads.get(id);
        if (upload == null || !upload.repository().equals(repository)) {
            throw new RegistryException(Code.BLOB_UPLOAD_UNKNOWN, "upload unknown");
        }
        return upload;
    }

    private void dropIdleUploads(Instant now) throws IOException {
        Instant oldest = now.minus(limits.uploadIdle());
        for (Map.Entry<String, BlobUpload> entry : List.copyOf(uploads.entrySet())) {
            BlobUpload upload = entry.getValue();
            if (upload.lastUsed().isBefore(oldest) && !upload.inUse()) {
                uploads.remove(entry.getKey());
                Files.deleteIfExists(upload.file());
            }
        }
    }

    private void publishBlob(Path finished, OciDigest digest) throws IOException {
        if (hold(digest)) {
            Files.deleteIfExists(finished);
            return;
        }
        Path target = blobFile(digest);
        Files.createDirectories(target.resolveSibling("."));
        // A transfer may have taken days, so start the retention period now.
        Files.setLastModifiedTime(finished, FileTime.from(clock.instant()));
        DurableFiles.publish(finished, target);
    }

    private Path uploadsDirectory() {
        return root.resolve("uploads");
    }

    private Path blobFile(OciDigest digest) {
        return root.resolve("blobs").resolve(digest.hex().substring(0, 2)).resolve(digest.hex());
    }

    private Path blobLink(String repository, OciDigest digest) {
        return root.resolve("repositories")
                .resolve(repository)
                .resolve("_blobs")
                .resolve(digest.hex());
    }
}
