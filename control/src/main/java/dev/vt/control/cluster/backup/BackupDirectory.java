package dev.vt.control.cluster.backup;

import dev.vt.backup.format.BackupFile;
import dev.vt.backup.format.BackupFormatException;
import dev.vt.control.cluster.blob.StoredImages;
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
 * A server's directory of backup files, {@code <data directory>/backups/<id>.vtbackup}. The files are encrypted with
 * the master key, and read by {@code vt server restore --from}. Thread-safe as long as no two threads work on the same
 * id.
 */
final class BackupDirectory {
    private static final String SUFFIX = ".vtbackup";
    private static final String SCRATCH = "verify-";
    private static final String DATABASE = "vt";

    private final Path directory;
    private final Path dataDir;
    private final StoredImages images;
    private final PostgresAddress log;
    private final BackupKey key;
    private final Function<PostgresAddress, Verification> replay;
    private final SecureRandom random = new SecureRandom();

    /**
     * @param replay replays the log in a database into views, and compares them
     */
    BackupDirectory(
            Path dataDir,
            PostgresAddress log,
            StoredImages images,
            KeyWrapper keys,
            Function<PostgresAddress, Verification> replay) {
        this.dataDir = dataDir;
        this.images = images;
        this.directory = dataDir.resolve("backups");
        this.log = log;
        this.replay = replay;
        this.key = new BackupKey.Master(keys);
    }

    /**
     * Writes a backup. An existing file is replaced: it is left over from a server that crashed before recording the
     * result.
     */
    ClusterBackup.Summary create(String id, Instant now) throws IOException {
        prepare();
        Path file = file(id);
        Files.deleteIfExists(file);
        LogArchive.Contents[] written = new LogArchive.Contents[1];
        BackupFile.create(file, key, prefix -> id, now, random, plain -> {
            written[0] = LogArchive.write(log, plain);
            images.fetchMissing(now);
            ServerFiles.write(dataDir, plain);
        });
        LogArchive.Contents contents = written[0];
        return new ClusterBackup.Summary(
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
     * Replays the file into a temporary database. Must not run concurrently with itself.
     *
     * @return the problems found; empty if the backup is valid
     */
    List<String> verify(String id, ClusterBackup.Summary summary) throws IOException {
        if (!sha256(file(id)).equals(summary.sha256())) {
            return List.of("the file does not match its recorded checksum");
        }
        for (Path left : entries()) {
            // Left over from a verification during which the server was killed.
            if (left.getFileName().toString().startsWith(SCRATCH)) {
                FileTrees.delete(left);
            }
        }
        Path scratch = Files.createTempDirectory(directory, SCRATCH);
        try (InputStream content = BackupFile.open(file(id), key);
                EmbeddedPostgres postgres =
                        EmbeddedPostgres.start(EmbeddedPostgres.Config.durable(scratch.resolve("pg")))) {
            LogArchive.Contents contents = LogArchive.read(postgres.database(DATABASE), content, Long.MAX_VALUE);
            ServerFiles.read(content, null);
            Verification replayed = replay.apply(postgres.address(DATABASE));
            List<String> differences = new ArrayList<>(replayed.differences());
            if (contents.lastEventId() != summary.lastEventId()
                    || !contents.chainHash().equals(summary.chainHash())) {
                differences.add("the log in the backup ends with event " + contents.lastEventId() + ", chain "
                        + contents.chainHash());
            }
            return differences;
        } catch (BackupFormatException e) {
            return List.of(String.valueOf(e.getMessage()));
        } finally {
            FileTrees.delete(scratch);
        }
    }

    /** Deletes all files except these backups, which removes pruned and partial files. */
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
