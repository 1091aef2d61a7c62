package dev.vt.eventlog.raft;

import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/**
 * Writes {@code raft-meta}, the current term and this server's vote in it, in the format of Ratis. Ratis 3.3.0 renames
 * its temporary file even if the write has failed, so an election on a full disk would leave an empty file, and the
 * server could never start again. Remove this class once Ratis keeps the old file. Thread-safe.
 */
final class VoteFile implements RaftStorageMetadataFile {
    private final Path directory;
    private final Consumer<IOException> onFailure;
    private RaftStorageMetadata stored;

    private VoteFile(Path directory, RaftStorageMetadata stored, Consumer<IOException> onFailure) {
        this.directory = directory;
        this.stored = stored;
        this.onFailure = onFailure;
    }

    /**
     * Replaces the writer of an initialized storage.
     *
     * @param onFailure must stop the server, because Ratis continues in a term that it could not store
     * @throws IllegalStateException if Ratis's internals have changed
     */
    static void install(RaftStorage storage, Consumer<IOException> onFailure) throws IOException {
        VoteFile file = new VoteFile(
                storage.getStorageDir().getCurrentDir().toPath(),
                storage.getMetadataFile().getMetadata(),
                onFailure);
        try {
            @SuppressWarnings("unchecked")
            var writer = (AtomicReference<RaftStorageMetadataFile>) field(field(storage, "metaFile"), "ref");
            writer.set(file);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the RaftStorageImpl class of Ratis has changed", e);
        }
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    @Override
    public synchronized RaftStorageMetadata getMetadata() {
        return stored;
    }

    @Override
    public synchronized void persist(RaftStorageMetadata metadata) throws IOException {
        if (metadata.equals(stored)) {
            return;
        }
        try {
            write(metadata);
        } catch (IOException e) {
            onFailure.accept(e);
            throw e;
        }
        stored = metadata;
    }

    /** Avoids {@code FileChannel}, which fails if the thread is interrupted, as the threads of Ratis often are. */
    private void write(RaftStorageMetadata metadata) throws IOException {
        Properties properties = new Properties();
        properties.setProperty("term", Long.toString(metadata.getTerm()));
        properties.setProperty("votedFor", metadata.getVotedFor().toString());
        // Ratis deletes a file with this name when it starts.
        Path temporary = directory.resolve("raft-meta.tmp");
        try (FileOutputStream out = new FileOutputStream(temporary.toFile())) {
            properties.store(out, "");
            out.getFD().sync();
        }
        Files.move(temporary, directory.resolve("raft-meta"), StandardCopyOption.ATOMIC_MOVE);
        try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(directory)) {
            channel.force(true);
        }
    }
}
