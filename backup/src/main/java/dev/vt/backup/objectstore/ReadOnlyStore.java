package dev.vt.backup.objectstore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Refuses every change to a store. */
record ReadOnlyStore(ObjectStore store) implements ObjectStore {
    @Override
    public void put(String key, Path content) throws IOException {
        throw refusal();
    }

    @Override
    public boolean get(String key, Path target) throws IOException {
        return store.get(key, target);
    }

    @Override
    public List<ObjectStore.Entry> list(String prefix) throws IOException {
        return store.list(prefix);
    }

    @Override
    public void delete(String key) throws IOException {
        throw refusal();
    }

    private static IOException refusal() {
        return new IOException("the backup store is read-only");
    }

    @Override
    public void close() {
        store.close();
    }
}
