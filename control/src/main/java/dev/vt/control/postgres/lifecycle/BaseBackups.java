package dev.vt.control.postgres.lifecycle;

import dev.vt.control.cluster.time.ClockState;
import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.postgres.archive.Archive;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Observation;
import dev.vt.control.postgres.database.RestoreWindow;
import dev.vt.control.postgres.guest.PostgresInstance;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Takes and expires base backups. Thread-safe, but one database must have only one call at a time. */
final class BaseBackups {
    private static final int MAX_CONCURRENT = 2;

    private final Services services;
    private final Semaphore slots = new Semaphore(MAX_CONCURRENT);

    BaseBackups(Services services) {
        this.services = services;
    }

    boolean isDue(Database database) {
        Optional<String> store = services.archives().storeFor(database);
        Database.Backups backups = database.backups();
        if (store.isEmpty()
                || backups == null
                || backups.bases().isEmpty()
                || !backups.store().equals(store.get())) {
            return store.isPresent();
        }
        Observation.Archived archived =
                services.databases().observation(database.id()).archived();
        boolean newPrimary = archived != null
                && archived.timeline().compareTo(backups.bases().getLast().timeline()) > 0;
        return newPrimary
                || ClockState.isPostdated(backups.bases().getLast().storedAt(), services.now())
                || !services.now()
                        .isBefore(backups.bases()
                                .getLast()
                                .storedAt()
                                .plus(services.config().get().postgres().baseBackupEvery()));
    }

    /** Does nothing while too many others are running. */
    void take(Database database, PostgresInstance instance) throws IOException {
        if (!slots.tryAcquire()) {
            return;
        }
        try {
            Optional<String> store = assignStore(database);
            if (store.isPresent()) {
                write(services.databases().get(database.id()), store.get(), instance);
            }
        } finally {
            slots.release();
        }
    }

    /** Returns the store to write to, or nothing if it or the database was removed after the backup became due. */
    Optional<String> assignStore(Database database) {
        Optional<String> store = services.archives().storeFor(database);
        Database.Backups backups = database.backups();
        if (store.isPresent() && (backups == null || !backups.store().equals(store.get()))) {
            record(database, new Database.Backups(store.get(), List.of()));
        }
        return store.filter(_ -> services.databases().get(database.id()).phase() == Database.Phase.RUNNING);
    }

    private void write(Database database, String store, PostgresInstance instance) throws IOException {
        try (Archive archive = services.archives().open(database)) {
            // This also fails early if the store is unreachable, before the database starts to retain WAL for it.
            archive.retain(database.baseBackups());
            String id = services.context().ids().next("base");
            String firstSegment = instance.archive().lastSegment();
            int parts;
            try (InputStream tar = instance.baseBackup()) {
                parts = archive.putBaseBackup(id, tar, 2 * database.spec().diskBytes());
            }
            List<Database.BaseBackup> bases = new ArrayList<>(database.baseBackups());
            bases.add(new Database.BaseBackup(
                    id, parts, firstSegment, instance.archive().time(), services.now()));
            boolean inUse = !services.databases().restoringFrom(database.id()).isEmpty();
            Instant start = RetentionTime.now(services.context())
                    .minus(services.config().get().postgres().restoreWindow());
            record(database, new Database.Backups(store, inUse ? bases : RestoreWindow.retained(bases, start)));
            archive.retain(services.databases().get(database.id()).baseBackups());
        }
    }

    private void record(Database database, Database.Backups backups) {
        services.append(database.id(), Database.Phase.RUNNING, new DatabaseEvent.BackupsChanged(backups));
    }
}
