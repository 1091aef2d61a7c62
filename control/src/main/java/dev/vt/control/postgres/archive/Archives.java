package dev.vt.control.postgres.archive;

import static java.util.Objects.requireNonNull;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.format.DatabaseLayout;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseKey;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.storage.volumebackup.BackupStores;
import dev.vt.images.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Opens the archives of databases. Thread-safe.
 *
 * @param directory holds each object while it is encrypted or decrypted
 */
public record Archives(BackupStores stores, Databases databases, Path directory, ServerContext context) {
    /** Returns the store that a database should write to: the one that it uses while that is configured, or else the first. */
    public Optional<String> storeFor(Database database) {
        return Optional.ofNullable(database.backups())
                .map(Database.Backups::store)
                .filter(stores.names()::contains)
                .or(stores::first)
                .filter(_ -> !database.isTemporary() && stores.allowWrites());
    }

    /** @param database one that has backups */
    public Archive open(Database database) throws IOException {
        String name = requireNonNull(database.backups()).store();
        BackupStore store =
                stores.open(name).orElseThrow(() -> new IOException("the backup store " + name + " is not configured"));
        DatabaseKey key = databases.key(database.id());
        Files.createDirectories(directory);
        return new Archive(
                ObjectStore.of(store, context.clock()), DatabaseLayout.root(database.id()), key, directory, context);
    }

    /** Deletes the files that a crash has left. Call it before any archive is open. */
    public void clean() {
        DurableFiles.deleteTree(directory);
    }
}
