package dev.vt.images.registry;

import dev.vt.images.OciDigest;
import dev.vt.images.registry.RegistryException.Code;
import dev.vt.kernel.Digests;
import dev.vt.kernel.DiskUsage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A blob upload in progress. One request at a time may write. The digest is computed incrementally and stays consistent
 * with the file when a request is aborted, so the client can resume from {@link #size}.
 */
final class BlobUpload {
    /** The server's database is on the same disk, and a push must not stop it. */
    private static final long RESERVED_BYTES = 4 * DiskUsage.FULL_BYTES;

    private static final long CHECK_EVERY_BYTES = 4L << 20;

    private final String repository;
    private final Path file;
    private final long maxBytes;
    private final MessageDigest hash = Digests.newSha256();
    private final ReentrantLock writing = new ReentrantLock();
    private volatile long size;
    private volatile Instant lastUsed;

    BlobUpload(String repository, Path file, long maxBytes, Instant now) {
        this.repository = repository;
        this.file = file;
        this.maxBytes = maxBytes;
        this.lastUsed = now;
    }

    String repository() {
        return repository;
    }

    Path file() {
        return file;
    }

    long size() {
        return size;
    }

    Instant lastUsed() {
        return lastUsed;
    }

    boolean inUse() {
        return writing.isLocked();
    }

    /** Appends a request body. The caller must have locked the upload with {@link #enter}. */
    void append(InputStream body) throws IOException {
        byte[] buffer = new byte[1 << 16];
        long written = size;
        long nextCheck = written;
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (int n = body.read(buffer); n >= 0; n = body.read(buffer)) {
                if (written + n > maxBytes) {
                    throw new RegistryException(Code.SIZE_INVALID, "blob is larger than " + maxBytes + " bytes");
                }
                if (written >= nextCheck) {
                    requireSpace();
                    nextCheck = written + CHECK_EVERY_BYTES;
                }
                out.write(buffer, 0, n);
                hash.update(buffer, 0, n);
                written += n;
                size = written;
            }
        }
    }

    private void requireSpace() {
        DiskUsage disk = DiskUsage.measure(file.resolveSibling("..").normalize());
        if (disk.totalBytes() > 0 && disk.freeBytes() < RESERVED_BYTES) {
            throw new RegistryException(
                    Code.DENIED, "on the server, " + disk.problem() + ", so it accepts no images; " + disk.fix());
        }
    }

    /** Ends the upload and returns the digest of all its bytes. */
    OciDigest finish() {
        return new OciDigest(HexFormat.of().formatHex(hash.digest()));
    }

    void enter(Instant now) {
        if (!writing.tryLock()) {
            throw new RegistryException(Code.BLOB_UPLOAD_INVALID, "another request is writing this upload");
        }
        lastUsed = now;
    }

    void leave() {
        writing.unlock();
    }
}
