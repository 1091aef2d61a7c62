package dev.vt.control.postgres.lifecycle;

import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.apps.app.Apps;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.postgres.archive.Archive;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.storage.volume.Volume;
import java.io.IOException;
import java.time.Instant;
import java.util.function.BiConsumer;

/** Deletes what a database consists of, and later its backups. Thread-safe. */
record Removal(Services services) {
    void delete(Database database) {
        AppsDomain apps = services.apps();
        // The volume of a drill, a preview or a failed database has no data to retain.
        boolean immediately = database.isDrill() || database.isTemporary() || database.failure() != null;
        for (Volume volume : services.volumes().ownedOrAttached(database.envId())) {
            BiConsumer<Draft, Database> release =
                    (draft, _) -> services.volumes().release(draft, volume.id(), immediately);
            // The first batch detaches the volume, and the second deletes it.
            services.change(database.id(), release);
            services.change(database.id(), release);
        }
        services.change(
                database.id(),
                (draft, _) -> Envs.delete(
                        draft, apps.envs.find(database.org(), database.envId()).orElseThrow()));
        services.change(database.id(), (draft, current) -> {
            Apps.delete(draft, apps.apps.find(database.org(), database.appId()).orElseThrow());
            Databases.edit(draft, current).delete(new DatabaseEvent.Deleted());
            if (current.backups() == null) {
                services.databases().forget(draft, database.id());
            } else {
                services.databases().setImportSource(draft, database.id(), null);
                services.databases()
                        .observe(draft, database.id(), services.databases().observation(database.id()));
            }
        });
    }

    /** Deletes the backups of a deleted database once their retention has ended. */
    void purge(Database database) throws IOException {
        Instant due = requireNonNull(database.row().deletedAt())
                .plus(services.config().get().retention().deletedBackups());
        if (RetentionTime.now(services.context()).isBefore(due)
                || !services.databases().restoringFrom(database.id()).isEmpty()) {
            return;
        }
        if (services.archives()
                .stores()
                .names()
                .contains(requireNonNull(database.backups()).store())) {
            try (Archive archive = services.archives().open(database)) {
                archive.deleteAll();
            }
        }
        services.change(database.id(), (draft, _) -> services.databases().forget(draft, database.id()));
    }
}
