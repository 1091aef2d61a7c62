package dev.vt.backup.objectstore;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.s3.S3Client;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;

/** A directory or an S3 bucket. Keys are paths of lower-case letters, digits, dots, hyphens and underscores. Thread-safe; calls block. */
public interface ObjectStore extends AutoCloseable {
    /** A stored object. */
    record Entry(String key, Instant modified) {}

    /** @throws IOException if the settings are incomplete */
    static ObjectStore of(BackupStore store, Clock clock) throws IOException {
        String path = store.path();
        ObjectStore opened =
                path != null ? new DirectoryStore(Path.of(path)) : new S3Store(store, clock, S3Client.Timing.DEFAULT);
        return store.allowsWrites() ? opened : new ReadOnlyStore(opened);
    }

    /** Stores a file atomically and durably, replacing any object with this key. */
    void put(String key, Path content) throws IOException;

    /** Copies an object to a file, which is replaced. Returns false if there is no such object. */
    boolean get(String key, Path target) throws IOException;

    /** Returns the objects whose keys start with the prefix, sorted by key. */
    List<Entry> list(String prefix) throws IOException;

    /** Does nothing if there is no such object. */
    void delete(String key) throws IOException;

    @Override
    void close();
}
