package dev.vt.control.cluster.backup;

import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.eventlog.Verification;
import dev.vt.eventlog.postgres.EmbeddedPostgres;
import dev.vt.eventlog.postgres.FileTrees;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.LogArchive;
import dev.vt.kernel.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The backup files of one server: {@code <data directory>/backups/<id>.vtbackup}, sealed by the master key, read by {@code vt server
 * restore --from}. Thread-safe as long as no two threads work on one id.
 */
final class BackupShelf {
    private static final String SUFFIX = ".vtbackup";
    private static final String SCRATCH = "verify-";
    private static final String DATABASE = "vt";

    private final Path directory;
    private final PostgresAddress log;
    private final BackupKey key;
    private final Function<PostgresAddress, Verification> replay;
    private final SecureRandom random = new SecureRandom();

    /**
     * @param directory made when the first file is
     * @param replay of the log in a database, into views that are compared
     */
    BackupShelf(Path directory, PostgresAddress log, KeyWrapper keys, Function<PostgresAddress, Verification> replay) {
        this.directory = directory;
        this.log = log;
        this.replay = replay;
        this.key = new BackupKey.Master(keys);
    }

    /** Anew, if there is one already: whoever made that did not live to say so. */
    ClusterBackup.Made make(String id, Instant now) throws IOException {
        prepare();
        Path file = file(id);
        Files.deleteIfExists(file);
        LogArchive.Contents[] written = new LogArchive.Contents[1];
        BackupFile.create(file, key, prefix -> id, now, random, plain -> written[0] = LogArchive.write(log, plain));
        LogArchive.Contents contents = written[0];
        return new ClusterBackup.Made(
                Files.size(file),
                sha256(file),
                contents.lastEventId(),
                contents.chainHash(),
                contents.events(),
                contents.sideRecords());
    }

    private void prepare() throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    boolean has(String id) {
        return Files.isRegularFile(file(id));
    }

    /**
     * Replays the file into a database that is thrown away (B1). Not twice at once.
     *
     * @return what is wrong with it; empty if nothing is
     */
    List<String> verify(String id, ClusterBackup.Made made) throws IOException {
        if (!sha256(file(id)).equals(made.sha256())) {
            return List.of("the file is not the one that was made");
        }
        for (Path left : entries()) {
            // Of a server that was killed meanwhile.
            if (left.getFileName().toString().startsWith(SCRATCH)) {
                FileTrees.delete(left);
            }
        }
        Path scratch = Files.createTempDirectory(directory, SCRATCH);
        try (InputStream content = BackupFile.open(file(id), key);
                EmbeddedPostgres postgres =
                        EmbeddedPostgres.start(EmbeddedPostgres.Config.durable(scratch.resolve("pg")))) {
            LogArchive.Contents contents = LogArchive.read(postgres.database(DATABASE), content, Long.MAX_VALUE);
            Verification replayed = replay.apply(postgres.address(DATABASE));
            List<String> differences = new ArrayList<>(replayed.differences());
            if (contents.lastEventId() != made.lastEventId()
                    || !contents.chainHash().equals(made.chainHash())) {
                differences.add(
                        "the log in it ends with event " + contents.lastEventId() + ", chain " + contents.chainHash());
            }
            return differences;
        } catch (BackupFormatException e) {
            return List.of(String.valueOf(e.getMessage()));
        } finally {
            FileTrees.delete(scratch);
        }
    }

    /** Removes files that are none of these: pruned ones, and halves. */
    int keepOnly(Set<String> ids) throws IOException {
        if (!Files.isDirectory(directory)) {
            return 0;
        }
        int removed = 0;
        for (Path path : entries()) {
            String name = path.getFileName().toString();
            boolean wanted = name.endsWith(SUFFIX) && ids.contains(name.substring(0, name.length() - SUFFIX.length()));
            if (!wanted && !name.startsWith(SCRATCH)) {
                Files.delete(path);
                removed++;
            }
        }
        return removed;
    }

    private List<Path> entries() throws IOException {
        try (Stream<Path> list = Files.list(directory)) {
            return list.sorted(Comparator.naturalOrder()).toList();
        }
    }

    Path file(String id) {
        return directory.resolve(id + SUFFIX);
    }

    private static String sha256(Path file) throws IOException {
        MessageDigest digest = Digests.newSha256();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
