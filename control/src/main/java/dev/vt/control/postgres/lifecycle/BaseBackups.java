package dev.vt.control.postgres.lifecycle;

import dev.vt.control.cluster.time.ClockState;
import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.postgres.archive.Archive;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.database.Observation;
import dev.vt.control.postgres.database.RestoreWindow;
import dev.vt.control.postgres.guest.PostgresInstance;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Takes and expires base backups. Thread-safe, but one database must have only one call at a time. */
final class BaseBackups {
    private static final int MAX_CONCURRENT = 2;

    /** Limits the load if a store keeps losing backups. */
    private static final Duration REPLACE_AFTER = Duration.ofMinutes(1);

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
                || backups.requestedAt() != null
                || !backups.store().equals(store.get())) {
            return store.isPresent();
        }
        List<Observation.Archived> timelines =
                services.databases().observation(database.id()).timelines();
        Duration interval = !timelines.isEmpty() && RestoreWindow.needsBase(backups.bases(), timelines)
                ? REPLACE_AFTER
                : services.config().get().postgres().baseBackupEvery();
        Instant last = backups.bases().getLast().storedAt();
        return ClockState.isPostdated(last, services.now()) || !services.now().isBefore(last.plus(interval));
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
            record(database, store.get(), List.of(), null);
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
            record(database, store, inUse ? bases : RestoreWindow.retained(bases, start), requestedAt(database));
            archive.retain(services.databases().get(database.id()).baseBackups());
        }
    }

    private static @Nullable Instant requestedAt(Database database) {
        return database.backups() == null ? null : database.backups().requestedAt();
    }

    /** @param fulfilled the request that was open when the backup started. A later one needs another backup */
    private void record(Database database, String store, List<Database.BaseBackup> bases, @Nullable Instant fulfilled) {
        services.change(database.id(), (draft, current) -> {
            if (current.phase() == Database.Phase.RUNNING) {
                Instant open = Objects.equals(requestedAt(current), fulfilled) ? null : requestedAt(current);
                Databases.edit(draft, current)
                        .append(new DatabaseEvent.BackupsChanged(new Database.Backups(store, bases, open)));
            }
        });
    }
}
