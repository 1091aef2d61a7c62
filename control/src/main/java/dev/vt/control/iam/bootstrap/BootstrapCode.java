package dev.vt.control.iam.bootstrap;

import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.kernel.Digests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one-time code that creates the first operator. Its hash is held in memory, and the code itself only in a file
 * that the owner of the data directory can read. Thread-safe; used by connection threads.
 */
public final class BootstrapCode {
    private static final Logger log = LoggerFactory.getLogger(BootstrapCode.class);
    private static final String FILE = "bootstrap-code";
    private static final Duration LIFE = Duration.ofHours(1);
    private static final int MAX_FAILURES = 5;

    private final Path file;
    private final Clock clock;
    private final SecureRandom random;
    /** Null while no code is valid. */
    private byte @Nullable [] hash;

    private Instant expiresAt = Instant.EPOCH;
    private int failures;

    /** No code is valid until {@link #write} is called. */
    public BootstrapCode(Path dataDir, Clock clock, SecureRandom random) {
        this.file = dataDir.resolve(FILE);
        this.clock = clock;
        this.random = random;
    }

    /** Generates a code and writes it to the file. Only the path is logged. */
    public synchronized void write() {
        String code = TokenSecrets.next(TokenSecrets.BOOTSTRAP, random);
        try {
            Path next = file.resolveSibling(FILE + ".new");
            Files.deleteIfExists(next);
            Files.createFile(next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(next, code + "\n", StandardCharsets.US_ASCII, StandardOpenOption.WRITE);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the bootstrap code to " + file, e);
        }
        hash = hash(code);
        expiresAt = clock.instant().plus(LIFE);
        failures = 0;
        log.info("waiting for the first operator to bootstrap the cluster code_file={}", file);
    }

    /** Returns whether the code is correct and has not expired. Counts failed attempts. */
    synchronized boolean accepts(String code) {
        byte[] wanted = hash;
        if (wanted == null || failures >= MAX_FAILURES || !clock.instant().isBefore(expiresAt)) {
            return false;
        }
        if (MessageDigest.isEqual(wanted, hash(code))) {
            return true;
        }
        failures++;
        if (failures == MAX_FAILURES) {
            log.warn(
                    "bootstrap code invalidated after too many failed attempts; restart the server for a new one tries={}",
                    failures);
        }
        return false;
    }

    /** Invalidates the code and deletes its file, once the cluster has an operator. */
    public synchronized void consume() {
        hash = null;
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            log.warn("cannot delete the used bootstrap code file={}", file, e);
        }
    }

    private static byte[] hash(String code) {
        return Digests.sha256(code.getBytes(StandardCharsets.UTF_8));
    }
}
