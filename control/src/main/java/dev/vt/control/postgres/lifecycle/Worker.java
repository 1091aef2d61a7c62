package dev.vt.control.postgres.lifecycle;

import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.env.Envs;
import dev.vt.control.compute.exec.CommandFailedException;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.database.Observation;
import dev.vt.control.postgres.database.RestoreWindow;
import dev.vt.control.postgres.guest.PostgresInstance;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives one database during one term of the leader. The reconciler's thread calls {@link #offer}. Base backups and imports have their own lane,
 * because WAL must be stored while they run.
 */
final class Worker {
    private static final Duration POLL = Duration.ofSeconds(10);
    private static final Duration SOON = Duration.ofSeconds(2);
    private static final Duration RETRY_BACKUP = Duration.ofMinutes(1);

    private final Services services;
    private final BaseBackups baseBackups;
    private final Provisioning provisioning;
    private final Drills drills;
    private final Upkeep upkeep;
    private final Monitor monitor;
    private final StandbyWatch standby;
    private final Lane control;
    private final Lane jobs;
    private final OptionalLong term;
    private volatile Database.Phase phase;
    private volatile String primary;
    private volatile @Nullable String baseBackupError;

    Worker(
            Services services,
            BaseBackups baseBackups,
            Provisioning provisioning,
            Database database,
            OptionalLong term) {
        this.services = services;
        this.baseBackups = baseBackups;
        this.provisioning = provisioning;
        this.drills = new Drills(services);
        this.upkeep = new Upkeep(services);
        this.monitor = new Monitor(services, database.id());
        this.control = new Lane("database/" + database.id(), services.context().clock());
        this.jobs =
                new Lane("database-jobs/" + database.id(), services.context().clock());
        this.term = term;
        this.phase = database.phase();
        this.primary = database.replication().primary();
        this.standby = new StandbyWatch(services, database.id(), this::hasTermEnded);
    }

    void offer(Database database) {
        phase = database.phase();
        primary = database.replication().primary();
        int version = database.row().resourceVersion();
        control.offer(version, () -> control(services.databases().get(database.id())));
        if (database.phase() == Database.Phase.RUNNING && !database.isDrill()) {
            standby.offer(database.replication());
            jobs.offer(version, () -> runJob(services.databases().get(database.id())));
        }
    }

    private boolean hasTermEnded() {
        return !services.context().leadership().epoch().equals(term);
    }

    /** Work ends with the leader's term, with a change of the primary, and when the database is to be deleted. */
    private BooleanSupplier abandoned(Database database) {
        return () -> hasTermEnded()
                || !primary.equals(database.replication().primary())
                || (phase == Database.Phase.DELETING && database.phase() != Database.Phase.DELETING);
    }

    private Duration control(Database database) {
        try {
            if (database.row().deleted()) {
                return POLL;
            }
            if (database.isDrill() && database.phase() != Database.Phase.DELETING && drills.hasTimedOut(database)) {
                drills.finish(
                        database,
                        "timed out: "
                                + services.databases()
                                        .observation(database.id())
                                        .detail());
                return SOON;
            }
            return switch (database.phase()) {
                case CREATING -> {
                    provisioning.run(database, abandoned(database), monitor::report);
                    yield SOON;
                }
                case RUNNING -> observe(database);
                case FAILED -> {
                    if (database.isDrill()) {
                        drills.finish(database, database.failure());
                    }
                    yield POLL;
                }
                case DELETING -> delete(database);
            };
        } catch (IOException | ProblemException e) {
            if (!abandoned(database).getAsBoolean()) {
                monitor.report(Services.describe(e));
            }
            return SOON;
        }
    }

    /** Returns whether the spec is in effect. */
    private boolean converge(Database database) {
        Members members = new Members(services, database);
        try {
            members.converge();
            monitor.standby(standby.observe(database.replication()));
        } catch (ProblemException e) {
            // The backup must continue.
            monitor.standby(new Observation.Standby(null, Services.describe(e)));
        }
        return members.areCurrent();
    }

    private Duration observe(Database database) throws IOException {
        boolean current = converge(database);
        upkeep.revertUnusableImage(database, abandoned(database));
        PostgresInstance instance = services.connect(database, abandoned(database));
        if (database.isDrill()) {
            instance.status();
            drills.check(database, instance);
            return SOON;
        }
        detachDeletedEnvs(database);
        boolean unsettled = upkeep.run(database, instance);
        Instant until =
                services.databases().window(database).map(RestoreWindow::until).orElse(Instant.MAX);
        boolean awaited = services.databases().restoringFrom(database.id()).stream()
                .anyMatch(copy -> requireNonNull(copy.origin()).time().isAfter(until));
        boolean backlog = monitor.poll(database, instance, current, awaited, baseBackupError);
        return backlog ? Duration.ZERO : current && !unsettled ? POLL : SOON;
    }

    private void detachDeletedEnvs(Database database) {
        List<String> attached = database.clients().attachments().stream()
                .map(Database.Attachment::envId)
                .toList();
        for (String envId : services.context().state().read(handle -> Envs.deletedAmong(handle, attached))) {
            services.change(
                    database.id(),
                    (draft, current) -> current.clients()
                            .of(envId)
                            .ifPresent(attachment -> Databases.edit(draft, current)
                                    .append(new DatabaseEvent.AttachmentsChanged(
                                            current.clients().without(attachment)))));
        }
    }

    private Duration delete(Database database) {
        if (database.isDrill()) {
            drills.finish(database, "its copy was deleted");
        } else if (database.backups() != null) {
            try {
                monitor.poll(database, services.connect(database, abandoned(database)), false, true, null);
            } catch (IOException e) {
                // A broken database must be deletable. Its restore window shows what was stored.
                monitor.report(Services.describe(e));
            }
        }
        new Removal(services).delete(database);
        return POLL;
    }

    private Duration runJob(Database database) {
        boolean importing = Database.Run.isRunning(database.lastImport());
        if (!importing && !baseBackups.isDue(database)) {
            return POLL;
        }
        PostgresInstance instance;
        try {
            instance = services.connect(database, abandoned(database));
            instance.status();
        } catch (IOException notRunning) {
            // The control lane reports it.
            return SOON;
        }
        return importing ? runImport(database, instance) : takeBaseBackup(database, instance);
    }

    private Duration takeBaseBackup(Database database, PostgresInstance instance) {
        try {
            baseBackups.take(database, instance);
            baseBackupError = null;
            return POLL;
        } catch (IOException e) {
            boolean restarted = services.readyInstance(database)
                    .filter(now -> now.id().equals(instance.instance().id()))
                    .isEmpty();
            if (!restarted) {
                baseBackupError = "the base backup failed: " + Services.describe(e);
            }
            return restarted ? SOON : RETRY_BACKUP;
        }
    }

    private Duration runImport(Database database, PostgresInstance instance) {
        String importId = requireNonNull(database.lastImport()).id();
        String failure = null;
        String report = null;
        try {
            report = instance.importFrom(importId, services.databases().importSource(database.id()));
        } catch (CommandFailedException e) {
            failure = e.getMessage();
        } catch (IOException e) {
            if (services.now().isBefore(database.lastImport().updatedAt().plus(PostgresInstance.LONG))) {
                return POLL;
            }
            failure = Services.describe(e);
        }
        Database.Run ended = report == null
                ? Database.Run.ended(importId, failure, services.now())
                : new Database.Run(importId, Database.Run.Status.SUCCEEDED, report, services.now());
        services.change(database.id(), (draft, current) -> {
            Databases.edit(draft, current).update(new DatabaseEvent.ImportChanged(ended));
            services.databases().setImportSource(draft, database.id(), null);
        });
        return SOON;
    }
}
