package dev.vt.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.backup.BackupException.Problem;
import dev.vt.images.DurableFiles;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A backup engine that runs restic 0.14 or newer. Each volume, VM or site has one repository, and each backup is a tagged snapshot
 * of one file. Stock restic and the repository password are enough to read a backup.
 */
public final class ResticEngine implements BackupEngine {
    public static final String VOLUME_FILE = "volume.raw";
    public static final String VM_FILE = "disks.vtvm";
    public static final String SITE_FILE = "site.tar";

    private static final int BUFFER = 1 << 20;
    /**
     * How long a command that transfers no volume data may wait for the store. Without a limit, restic retries an
     * unreachable or refusing store for 15 minutes.
     */
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(2);

    /** The timeout for pruning. The next backup prunes the remainder. */
    private static final Duration PRUNE_TIMEOUT = Duration.ofMinutes(30);

    /**
     * How long to wait for a locked repository: longer than pruning, and than the 30 minutes after which restic
     * considers another host's lock stale.
     */
    private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(35);

    private static final Duration LOCK_RETRY_INTERVAL = Duration.ofSeconds(2);

    private record Fed(JsonNode summary, long length) {}

    private final Path keyDirectory;
    private final String file;
    private final String binary;
    private final Duration commandTimeout;

    /** @param keyDirectory a private directory on a tmpfs; must exist before the first call */
    public ResticEngine(Path keyDirectory) {
        this(keyDirectory, "restic", COMMAND_TIMEOUT);
    }

    /** @param file the name of the stream in each snapshot */
    public ResticEngine(Path keyDirectory, String file) {
        this(keyDirectory, file, "restic", COMMAND_TIMEOUT);
    }

    ResticEngine(Path keyDirectory, String binary, Duration commandTimeout) {
        this(keyDirectory, VOLUME_FILE, binary, commandTimeout);
    }

    private ResticEngine(Path keyDirectory, String file, String binary, Duration commandTimeout) {
        this.keyDirectory = keyDirectory;
        this.file = file;
        this.binary = binary;
        this.commandTimeout = commandTimeout;
    }

    /** Removes key files left by a crashed process. Must be called before the first job. */
    public void removeKeys() {
        if (!Files.isDirectory(keyDirectory)) {
            return;
        }
        try (Stream<Path> files = Files.list(keyDirectory)) {
            files.filter(entry -> entry.getFileName().toString().startsWith(ResticSession.PREFIX))
                    .toList()
                    .forEach(DurableFiles::deleteTree);
        } catch (IOException e) {
            throw new UncheckedIOException("could not remove the keys of unfinished backups", e);
        }
    }

    @Override
    public Stored backup(Repository repository, String tag, InputStream bytes, long length, Cancellation cancellation) {
        requireWritable(repository);
        try (ResticSession session =
                ResticSession.open(binary, commandTimeout, keyDirectory, repository, cancellation)) {
            retryWhileLocked(session, cancellation, () -> createRepository(session));
            Fed fed = feed(session, tag, bytes, length);
            JsonNode summary = fed.summary();
            verify(session, tag, summary.path("snapshot_id").asText(), fed.length());
            JsonNode packed = summary.path("data_added_packed");
            return new Stored((packed.isNumber() ? packed : summary.path("data_added")).asLong());
        }
    }

    /**
     * Retries while the repository is locked. This is safe because restic reports the lock before it transfers any
     * data.
     */
    private static void retryWhileLocked(ResticSession session, Cancellation cancellation, Runnable work) {
        long begin = System.nanoTime();
        while (true) {
            try {
                work.run();
                return;
            } catch (BackupException e) {
                if (e.problem() != Problem.STORE_BUSY
                        || System.nanoTime() - begin > LOCK_TIMEOUT.toNanos()
                        || cancellation.await(LOCK_RETRY_INTERVAL)) {
                    throw e;
                }
                removeStaleLocks(session);
            }
        }
    }

    /**
     * Removes locks left by a crashed process. Restic removes only locks whose owner has exited. A failure here shows in
     * the next command.
     */
    private static void removeStaleLocks(ResticSession session) {
        session.run(List.of("unlock"));
    }

    private static void requireWritable(Repository repository) {
        if (!repository.store().allowsWrites()) {
            throw new BackupException(Problem.STORE_CREDENTIALS, "the backup store is read-only");
        }
    }

    private static boolean exists(ResticSession session) {
        ResticSession.Result config = session.run(List.of("cat", "config"));
        if (config.status() != 0 && !ResticErrors.isRepositoryMissing(config.errors())) {
            throw session.failure("open the repository", config);
        }
        return config.status() == 0;
    }

    private static void createRepository(ResticSession session) {
        if (exists(session)) {
            return;
        }
        ResticSession.Result made = session.run(List.of("init"));
        if (made.status() != 0) {
            throw session.failure("create the repository", made);
        }
    }

    /**
     * Pipes the stream to restic. Closes its input only after every byte has been read, so that a truncated stream is
     * never stored as complete.
     */
    private Fed feed(ResticSession session, String tag, InputStream bytes, long length) {
        List<String> command =
                List.of("backup", "--json", "--stdin", "--stdin-filename", file, "--tag", tag, "--host", "vt");
        try (ResticProcess restic = session.start(command)) {
            byte[] buffer = new byte[BUFFER];
            long total = 0;
            while (true) {
                int count;
                try {
                    count = bytes.read(buffer);
                } catch (IOException e) {
                    restic.kill();
                    throw new BackupException(Problem.READ_FAILED, "the source could not be read", e);
                }
                if (count < 0) {
                    break;
                }
                total += count;
                if ((length != UNKNOWN_LENGTH && total > length) || !restic.write(buffer, count)) {
                    break;
                }
            }
            if (length != UNKNOWN_LENGTH && total != length && restic.isAlive()) {
                restic.kill();
                throw new BackupException(Problem.TRUNCATED, "read " + total + " bytes of " + length);
            }
            ResticSession.Result ended = restic.finish();
            if (ended.status() != 0) {
                throw session.failure("store the backup", ended);
            }
            JsonNode summary = ended.lastLine("summary")
                    .orElseThrow(() -> new BackupException(Problem.ENGINE_FAILED, "restic printed no summary"));
            return new Fed(summary, length == UNKNOWN_LENGTH ? total : length);
        }
    }

    private void verify(ResticSession session, String tag, String snapshotId, long length) {
        if (find(session, tag).stream()
                        .noneMatch(snapshot -> snapshot.path("id").asText().startsWith(snapshotId))
                || snapshotId.isEmpty()) {
            throw new BackupException(Problem.ENGINE_FAILED, "the repository does not list the new snapshot");
        }
        ResticSession.Result listed = session.run(List.of("ls", "--json", snapshotId));
        if (listed.status() != 0) {
            throw session.failure("list the new snapshot", listed);
        }
        Optional<Long> stored = listed.lines()
                .filter(node -> node.path("path").asText().equals("/" + file))
                .map(node -> node.path("size").asLong())
                .findFirst();
        if (!stored.equals(Optional.of(length))) {
            throw new BackupException(Problem.TRUNCATED, "stored " + stored.orElse(0L) + " bytes of " + length);
        }
    }

    /** Returns the snapshots with this tag, oldest first. */
    private static List<JsonNode> find(ResticSession session, String tag) {
        return snapshots(session, List.of("--tag", tag));
    }

    private static List<JsonNode> snapshots(ResticSession session, List<String> filter) {
        List<String> command = new ArrayList<>(List.of("snapshots", "--json"));
        command.addAll(filter);
        ResticSession.Result found = session.run(command);
        if (found.status() != 0) {
            throw session.failure("list snapshots", found);
        }
        List<JsonNode> snapshots = new ArrayList<>();
        found.lines().forEach(array -> array.forEach(snapshots::add));
        return snapshots;
    }

    @Override
    public void restore(Repository repository, String tag, OutputStream bytes, Cancellation cancellation) {
        if (!repository.store().allowsWrites()) {
            restoreDespiteLock(repository, tag, bytes, cancellation);
            return;
        }
        try (ResticSession session =
                ResticSession.open(binary, commandTimeout, keyDirectory, repository, cancellation)) {
            retryWhileLocked(session, cancellation, () -> dump(session, snapshotId(session, tag), file, bytes));
        }
    }

    @Override
    public void restoreDespiteLock(Repository repository, String tag, OutputStream bytes, Cancellation cancellation) {
        try (ResticSession session =
                ResticSession.open(binary, commandTimeout, keyDirectory, repository, cancellation)) {
            session.ignoreLocks();
            dump(session, snapshotId(session, tag), file, bytes);
        }
    }

    private static String snapshotId(ResticSession session, String tag) {
        if (!exists(session)) {
            throw new BackupException(Problem.BACKUP_NOT_USABLE, "the repository does not exist");
        }
        List<JsonNode> snapshots = find(session, tag);
        if (snapshots.isEmpty()) {
            throw new BackupException(Problem.BACKUP_NOT_USABLE, "the repository has no such backup");
        }
        return snapshots.getLast().path("id").asText();
    }

    @Override
    public void forget(Repository repository, Set<String> tags, Cancellation cancellation) {
        requireWritable(repository);
        try (ResticSession session =
                ResticSession.open(binary, commandTimeout, keyDirectory, repository, cancellation)) {
            removeStaleLocks(session);
            if (!exists(session)) {
                return;
            }
            List<String> ids = snapshots(session, List.of()).stream()
                    .filter(snapshot ->
                            snapshot.path("tags").valueStream().anyMatch(tag -> tags.contains(tag.asText())))
                    .map(snapshot -> snapshot.path("id").asText())
                    .toList();
            if (ids.isEmpty()) {
                return;
            }
            // Avoid rewriting packs every day that are still mostly in use.
            List<String> command = new ArrayList<>(List.of("forget", "--prune", "--max-unused", "20%"));
            command.addAll(ids);
            try (ResticProcess restic = session.start(command)) {
                ResticSession.Result ended = restic.finishWithin(PRUNE_TIMEOUT, PRUNE_TIMEOUT);
                if (ended.status() != 0) {
                    throw session.failure("prune expired backups", ended);
                }
            }
        }
    }

    /** Reads a backup on any operating system, and writes nothing to the store. */
    public static void readOnClient(
            Path restic, Repository repository, String tag, String file, OutputStream bytes, Cancellation cancellation)
            throws IOException {
        try (ResticSession session =
                ResticSession.openOnClient(restic.toString(), COMMAND_TIMEOUT, repository, cancellation)) {
            dump(session, snapshotId(session, tag), file, bytes);
        }
    }

    private static void dump(ResticSession session, String snapshotId, String file, OutputStream bytes) {
        try (ResticProcess restic = session.start(List.of("dump", snapshotId, "/" + file))) {
            byte[] buffer = new byte[BUFFER];
            while (true) {
                int count = restic.read(buffer);
                if (count < 0) {
                    break;
                }
                try {
                    bytes.write(buffer, 0, count);
                } catch (IOException e) {
                    restic.kill();
                    throw new BackupException(Problem.WRITE_FAILED, "the destination could not be written", e);
                }
            }
            ResticSession.Result ended = restic.finish();
            if (ended.status() != 0) {
                throw session.failure("read the backup", ended);
            }
        }
    }

    static JsonNode parse(String line) {
        try {
            return Json.parse(line.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new BackupException(Problem.ENGINE_FAILED, "restic's output is not valid JSON", e);
        }
    }
}
