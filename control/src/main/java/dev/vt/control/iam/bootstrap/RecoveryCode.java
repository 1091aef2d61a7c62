package dev.vt.control.iam.bootstrap;

import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.kernel.Digests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one-time code with which the owner of the data directory restores an operator's access. The command writes it
 * while the server runs, and the file is their only channel: a user who can write it already controls the data. It is
 * valid for one hour. Thread-safe; used by connection threads.
 */
final class RecoveryCode {
    private static final Logger log = LoggerFactory.getLogger(RecoveryCode.class);
    private static final String FILE = "recovery-code";
    private static final String OWNER_ONLY = "rw-------";
    private static final Duration LIFE = Duration.ofHours(1);
    private static final int MAX_FAILURES = 5;

    private final Path file;
    private final Clock clock;
    private int failures;

    RecoveryCode(Path dataDir, Clock clock) {
        this.file = dataDir.resolve(FILE);
        this.clock = clock;
    }

    /**
     * Writes a new code, replacing any earlier one.
     *
     * @return the path of the file
     */
    static Path write(Path dataDir, Clock clock, SecureRandom random) throws IOException {
        Path file = dataDir.resolve(FILE);
        Path next = dataDir.resolve(FILE + ".new");
        Files.deleteIfExists(next);
        Files.createFile(next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(OWNER_ONLY)));
        Files.writeString(
                next,
                TokenSecrets.next(TokenSecrets.BOOTSTRAP, random) + "\n",
                StandardCharsets.US_ASCII,
                StandardOpenOption.WRITE);
        Files.setLastModifiedTime(next, FileTime.from(clock.instant()));
        // The command may run as root, and the server must still be able to read the file.
        Files.setOwner(next, Files.getOwner(dataDir));
        return Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns whether an unexpired code exists. */
    synchronized boolean isPending() {
        return current().isPresent();
    }

    /** Returns whether the code is correct. The fifth failed attempt invalidates it. */
    synchronized boolean accepts(String code) {
        Optional<String> wanted = current();
        if (wanted.isEmpty()) {
            return false;
        }
        if (MessageDigest.isEqual(hash(wanted.get()), hash(code))) {
            return true;
        }
        failures++;
        if (failures >= MAX_FAILURES) {
            log.warn("recovery code invalidated after too many failed attempts tries={}", failures);
            consume();
        }
        return false;
    }

    /** Deletes the code after its use or too many failed attempts. */
    synchronized void consume() {
        failures = 0;
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            log.warn("cannot delete the recovery code file={}", file, e);
        }
    }

    /** Returns the hash of the code in the file, even if it has expired. */
    synchronized Optional<String> fingerprint() {
        return found().map(found -> TokenSecrets.hash(found.code()));
    }

    /** Deletes the code if it has expired. */
    synchronized void deleteIfExpired() {
        if (found().isPresent() && current().isEmpty()) {
            consume();
        }
    }

    private record Found(String code, Instant writtenAt) {
        @Override
        public String toString() {
            return "Found[" + writtenAt + "]";
        }
    }

    private Optional<String> current() {
        Instant now = clock.instant();
        return found().filter(found -> now.isBefore(found.writtenAt().plus(LIFE)))
                .map(Found::code);
    }

    private Optional<Found> found() {
        try {
            PosixFileAttributes attributes =
                    Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            Path directory = file.resolveSibling(".");
            boolean ownersOnly = attributes.isRegularFile()
                    && PosixFilePermissions.toString(attributes.permissions()).equals(OWNER_ONLY)
                    && attributes.owner().equals(Files.getOwner(directory));
            if (!ownersOnly) {
                return Optional.empty();
            }
            Instant writtenAt = attributes.lastModifiedTime().toInstant();
            return Optional.of(Files.readString(file, StandardCharsets.US_ASCII).trim())
                    .filter(TokenSecrets::isWellFormed)
                    .map(code -> new Found(code, writtenAt));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the recovery code " + file, e);
        }
    }

    private static byte[] hash(String code) {
        return Digests.sha256(code.getBytes(StandardCharsets.UTF_8));
    }
}
