package dev.vt.control.postgres.lifecycle;

import static java.util.Objects.requireNonNullElse;

import dev.vt.control.compute.exec.CommandFailedException;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.postgres.archive.Archive;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.Observation;
import dev.vt.control.postgres.guest.PostgresInstance;
import dev.vt.control.postgres.guest.Report;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Observes one running database, keeps its roles current, and stores its WAL. Used by one thread at a time. */
final class Monitor {
    /** Bounds one pass, so that the observation stays current during a backlog. */
    private static final int MAX_SEGMENTS = 32;

    private static final Duration SAVE_EVERY = Duration.ofSeconds(30);

    private final Services services;
    private final String id;
    private final StoredWal wal;
    private Observation saved;
    private Observation.@Nullable Standby standby;
    private @Nullable List<String> roles;
    private @Nullable String closedFor;
    private @Nullable String rolesOn;
    private @Nullable String walError;

    Monitor(Services services, String id) {
        this.services = services;
        this.id = id;
        this.saved = services.databases().observation(id);
        this.wal = new StoredWal(services, saved);
    }

    /** Sets what the next observation says about the standby. */
    void standby(Observation.Standby seen) {
        standby = seen;
    }

    /**
     * Runs one pass, and returns whether there is a backlog of WAL.
     *
     * @param current whether all members match the spec
     * @param urgent whether to store the latest commits now
     * @param baseBackupError why the last base backup failed, if it did
     */
    boolean poll(
            Database database,
            PostgresInstance instance,
            boolean current,
            boolean urgent,
            @Nullable String baseBackupError)
            throws IOException {
        Report status = instance.status();
        String roleError = syncRoles(database, instance);
        boolean archives =
                database.backups() != null && services.archives().stores().allowWrites();
        if (archives && services.archives().storeFor(database).isEmpty()) {
            wal.suspend(database, instance, status);
            walError = null;
            archives = false;
        }
        List<String> pending = archives ? status.pendingSegments() : List.of();
        int left = pending.size();
        if (archives) {
            try (Archive archive = services.archives().open(database)) {
                wal.resume(database, instance, status);
                StoredWal.store(archive, instance, status, pending.subList(0, Math.min(left, MAX_SEGMENTS)));
                left = Math.max(0, left - MAX_SEGMENTS);
                if (left == 0) {
                    wal.advance(database, archive, instance, status, urgent);
                }
                wal.verify(database, archive);
                walError = null;
            } catch (IOException | ProblemException | MasterKeyUnavailableException e) {
                // A restart of the instance also interrupts the copy. That is not a failed backup, and this call then
                // throws.
                instance.hasData();
                walError = "cannot store WAL: " + Services.describe(e);
            }
        }
        Observation.Server server = new Observation.Server(
                status.version(),
                status.freeBytes(),
                status.readOnly(),
                (long) left * PostgresInstance.SEGMENT_BYTES,
                requireNonNullElse(roles, List.of()),
                closedFor,
                status.asciiSearch());
        save(
                new Observation(
                        services.now(),
                        current ? database.spec().releaseId() : saved.releaseId(),
                        server,
                        roleError,
                        wal.last(),
                        wal.earlier(),
                        wal.lostAt(),
                        walError != null || !archives ? walError : baseBackupError,
                        standby),
                urgent);
        return left > 0 && walError == null;
    }

    /** Records that the database cannot be queried, or what its creation is doing. */
    void report(String detail) {
        save(
                new Observation(
                        services.now(),
                        saved.releaseId(),
                        null,
                        detail,
                        wal.last(),
                        wal.earlier(),
                        wal.lostAt(),
                        saved.backupError(),
                        standby),
                false);
    }

    /** Returns the error, if any. It must not stop the backup. */
    private @Nullable String syncRoles(Database database, PostgresInstance instance) throws IOException {
        try {
            String upgrade = services.databases()
                    .upgradeOf(id)
                    .filter(copy -> Database.Run.isRunning(copy.lastImport()))
                    .map(Database::id)
                    .orElse(null);
            if (!database.roles().equals(roles)
                    || !Objects.equals(upgrade, closedFor)
                    || !instance.instance().id().equals(rolesOn)) {
                rolesOn = null;
                instance.syncRoles(database.roles(), services.databases().key(id), upgrade != null);
                roles = database.roles();
                closedFor = upgrade;
                rolesOn = instance.instance().id();
            }
            return null;
        } catch (CommandFailedException e) {
            return "cannot update the roles: " + e.getMessage();
        }
    }

    private void save(Observation next, boolean urgent) {
        if (urgent
                || !essentials(next).equals(essentials(saved))
                || !next.at().isBefore(saved.at().plus(SAVE_EVERY))) {
            services.change(id, (draft, _) -> services.databases().observe(draft, id, next));
            saved = next;
        }
    }

    /** Leaves out what changes with every poll. */
    private static List<@Nullable Object> essentials(Observation observation) {
        Observation.Server server = observation.server();
        Observation.Archived wal = observation.archived();
        return Arrays.asList(
                observation.releaseId(),
                server == null
                        ? null
                        : Arrays.asList(server.readOnly(), server.roles(), server.closedFor(), server.asciiSearch()),
                observation.standby() == null ? null : observation.standby().problem(),
                observation.detail(),
                wal == null ? null : wal.restorePoint(),
                observation.timelines().stream()
                        .map(Observation.Archived::unusable)
                        .toList(),
                observation.backupError());
    }
}
