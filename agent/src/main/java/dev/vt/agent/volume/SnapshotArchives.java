package dev.vt.agent.volume;

import dev.vt.agent.pool.FileSystemTools;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.StagedDevice;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes the files of a snapshot as a tar archive. The confined reader of volume conversions parses the file system
 * (ADR 192). Thread-safe; a call needs a platform thread.
 */
public final class SnapshotArchives {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);
    private static final int EXIT_USAGE = 2;
    private static final int EXIT_DAMAGED = 78;
    private static final int EXIT_UNSUPPORTED = 79;

    private final Map<String, Pool> pools;
    private final FileSystemTools tools;
    private final Supplier<Path> reader;

    /**
     * @param pools a live view of the pools by name
     * @param reader returns the path of {@code vt-container}
     */
    public SnapshotArchives(Map<String, Pool> pools, FileSystemTools tools, Supplier<Path> reader) {
        this.pools = pools;
        this.tools = tools;
        this.reader = reader;
    }

    /**
     * @param sessionId names the temporary copy that a journal replay needs
     * @throws IOException with a message for the user
     */
    public void write(String snapshotId, String sessionId, OutputStream out) throws IOException, InterruptedException {
        for (Pool pool : pools.values()) {
            for (String volumeId : pool.deviceIds()) {
                Optional<Path> snapshot = pool.snapshot(volumeId, snapshotId);
                if (snapshot.isPresent()) {
                    write(pool, snapshot.get(), sessionId, out);
                    return;
                }
            }
        }
        throw new IOException("the node does not have this snapshot");
    }

    private void write(Pool pool, Path snapshot, String sessionId, OutputStream out)
            throws IOException, InterruptedException {
        if (!Ext4Superblock.needsRecovery(snapshot)) {
            read(snapshot, out);
            return;
        }
        Thread caller = Thread.currentThread();
        try (StagedDevice copy = pool.copySnapshot(snapshot, sessionId, caller::isInterrupted)) {
            if (!tools.passesCheck(copy.path())) {
                throw new IOException(explain(EXIT_DAMAGED));
            }
            read(copy.path(), out);
        }
    }

    private void read(Path device, OutputStream out) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(reader.get().toString(), "read", device.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (InputStream tree = process.getInputStream()) {
            TreeArchive.write(tree, out);
        } catch (EOFException e) {
            throw new IOException(explain(process.waitFor(EXIT_TIMEOUT) ? process.exitValue() : EXIT_DAMAGED), e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static String explain(int status) {
        return switch (status) {
            case EXIT_USAGE -> "the node's kernel bundle is too old to read snapshots";
            case EXIT_DAMAGED -> "the file system is damaged";
            case EXIT_UNSUPPORTED -> "the file system uses an ext4 feature that vt does not enable";
            default -> "vt-container exited with status " + status;
        };
    }
}
