package dev.vt.agent.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.agent.backup.BackupException.Problem;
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
 * Backups by restic 0.14 or newer: one repository per volume, one snapshot of one file per backup, found by its tag. Stock restic and the
 * repository's password are enough to read it.
 */
public final class ResticEngine implements BackupEngine {
    private static final String FILE = "volume.raw";
    private static final int BUFFER = 1 << 20;
    /** For calls that move no volume. Restic itself tries a store that does not answer, or refuses, for a quarter of an hour. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** What is not freed by then is freed with the next backup. */
    private static final Duration PRUNES_WITHIN = Duration.ofMinutes(30);

    /** Longer than that, and than the 30 minutes after which restic takes the lock of another host for stale. */
    private static final Duration UNLOCKED_WITHIN = Duration.ofMinutes(35);

    private static final Duration ASK_AGAIN = Duration.ofSeconds(2);

    private final Path memory;
    private final String binary;
    private final Duration patience;

    /** @param memory a directory on a tmpfs, closed to others; made before the first call */
    public ResticEngine(Path memory) {
        this(memory, "restic", PATIENCE);
    }

    ResticEngine(Path memory, String binary, Duration patience) {
        this.memory = memory;
        this.binary = binary;
        this.patience = patience;
    }

    /** Removes the keys of what an agent that died was doing. Called before the first job. */
    public void removeKeys() {
        if (!Files.isDirectory(memory)) {
            return;
        }
        try (Stream<Path> files = Files.list(memory)) {
            files.filter(file -> file.getFileName().toString().startsWith(ResticSession.PREFIX))
                    .toList()
                    .forEach(DurableFiles::deleteTree);
        } catch (IOException e) {
            throw new UncheckedIOException("keys of unfinished backups could not be removed", e);
        }
    }

    @Override
    public Stored backup(Repository repository, String tag, InputStream bytes, long length, Cancellation cancellation) {
        try (ResticSession session = ResticSession.open(binary, patience, memory, repository, cancellation)) {
            inTurn(session, cancellation, () -> makeRepository(session));
            JsonNode summary = feed(session, tag, bytes, length);
            verify(session, tag, summary.path("snapshot_id").asText(), length);
            JsonNode packed = summary.path("data_added_packed");
            return new Stored((packed.isNumber() ? packed : summary.path("data_added")).asLong());
        }
    }

    /** Repeats what finds the repository locked, which restic says before it has moved a byte. */
    private static void inTurn(ResticSession session, Cancellation cancellation, Runnable work) {
        long begin = System.nanoTime();
        while (true) {
            try {
                work.run();
                return;
            } catch (BackupException e) {
                if (e.problem() != Problem.STORE_BUSY
                        || System.nanoTime() - begin > UNLOCKED_WITHIN.toNanos()
                        || cancellation.await(ASK_AGAIN)) {
                    throw e;
                }
                removeStaleLocks(session);
            }
        }
    }

    /** Of an agent that died: restic removes only locks whose owner is gone. What stays shows in the next call. */
    private static void removeStaleLocks(ResticSession session) {
        session.run(List.of("unlock"));
    }

    private static boolean exists(ResticSession session) {
        ResticSession.Ended config = session.run(List.of("cat", "config"));
        if (config.status() != 0 && !ResticErrors.saysThereIsNone(config.errors())) {
            throw session.failure("open the repository", config);
        }
        return config.status() == 0;
    }

    private static void makeRepository(ResticSession session) {
        if (exists(session)) {
            return;
        }
        ResticSession.Ended made = session.run(List.of("init"));
        if (made.status() != 0) {
            throw session.failure("make the repository", made);
        }
    }

    /** ST14: restic hears the end of the stream only when every byte has been read. */
    private static JsonNode feed(ResticSession session, String tag, InputStream bytes, long length) {
        List<String> command =
                List.of("backup", "--json", "--stdin", "--stdin-filename", FILE, "--tag", tag, "--host", "vt");
        try (ResticProcess restic = session.start(command)) {
            byte[] buffer = new byte[BUFFER];
            long total = 0;
            while (true) {
                int count;
                try {
                    count = bytes.read(buffer);
                } catch (IOException e) {
                    restic.kill();
                    throw new BackupException(Problem.READ_FAILED, "the device could not be read", e);
                }
                if (count < 0) {
                    break;
                }
                total += count;
                if (total > length || !restic.write(buffer, count)) {
                    break;
                }
            }
            if (total != length && restic.isAlive()) {
                restic.kill();
                throw new BackupException(Problem.TRUNCATED, "read " + total + " bytes of " + length);
            }
            ResticSession.Ended ended = restic.finish();
            if (ended.status() != 0) {
                throw session.failure("store the device", ended);
            }
            return ended.lastLine("summary")
                    .orElseThrow(() -> new BackupException(Problem.ENGINE_FAILED, "restic printed no summary"));
        }
    }

    private static void verify(ResticSession session, String tag, String snapshotId, long length) {
        if (find(session, tag).stream()
                        .noneMatch(snapshot -> snapshot.path("id").asText().startsWith(snapshotId))
                || snapshotId.isEmpty()) {
            throw new BackupException(Problem.ENGINE_FAILED, "the repository does not list what was stored");
        }
        ResticSession.Ended listed = session.run(List.of("ls", "--json", snapshotId));
        if (listed.status() != 0) {
            throw session.failure("list what was stored", listed);
        }
        Optional<Long> stored = listed.lines()
                .filter(node -> node.path("path").asText().equals("/" + FILE))
                .map(node -> node.path("size").asLong())
                .findFirst();
        if (!stored.equals(Optional.of(length))) {
            throw new BackupException(Problem.TRUNCATED, "stored " + stored.orElse(0L) + " bytes of " + length);
        }
    }

    /** Oldest first. */
    private static List<JsonNode> find(ResticSession session, String tag) {
        return snapshots(session, List.of("--tag", tag));
    }

    private static List<JsonNode> snapshots(ResticSession session, List<String> filter) {
        List<String> command = new ArrayList<>(List.of("snapshots", "--json"));
        command.addAll(filter);
        ResticSession.Ended found = session.run(command);
        if (found.status() != 0) {
            throw session.failure("list snapshots", found);
        }
        List<JsonNode> snapshots = new ArrayList<>();
        found.lines().forEach(array -> array.forEach(snapshots::add));
        return snapshots;
    }

    @Override
    public void restore(Repository repository, String tag, OutputStream bytes, Cancellation cancellation) {
        try (ResticSession session = ResticSession.open(binary, patience, memory, repository, cancellation)) {
            inTurn(session, cancellation, () -> dump(session, snapshotId(session, tag), bytes));
        }
    }

    private static String snapshotId(ResticSession session, String tag) {
        if (!exists(session)) {
            throw new BackupException(Problem.BACKUP_NOT_USABLE, "there is no repository");
        }
        List<JsonNode> snapshots = find(session, tag);
        if (snapshots.isEmpty()) {
            throw new BackupException(Problem.BACKUP_NOT_USABLE, "the repository has no such backup");
        }
        return snapshots.getLast().path("id").asText();
    }

    @Override
    public void forget(Repository repository, Set<String> tags, Cancellation cancellation) {
        try (ResticSession session = ResticSession.open(binary, patience, memory, repository, cancellation)) {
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
            // Packs that are still mostly in use are not worth being written again each day.
            List<String> command = new ArrayList<>(List.of("forget", "--prune", "--max-unused", "20%"));
            command.addAll(ids);
            try (ResticProcess restic = session.start(command)) {
                ResticSession.Ended ended = restic.finishWithin(PRUNES_WITHIN);
                if (ended.status() != 0) {
                    throw session.failure("free what was pruned", ended);
                }
            }
        }
    }

    private static void dump(ResticSession session, String snapshotId, OutputStream bytes) {
        try (ResticProcess restic = session.start(List.of("dump", snapshotId, "/" + FILE))) {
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
                    throw new BackupException(Problem.WRITE_FAILED, "the device could not be written", e);
                }
            }
            ResticSession.Ended ended = restic.finish();
            if (ended.status() != 0) {
                throw session.failure("read the backup", ended);
            }
        }
    }

    static JsonNode parse(String line) {
        try {
            return Json.parse(line.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new BackupException(Problem.ENGINE_FAILED, "restic printed no JSON", e);
        }
    }
}
