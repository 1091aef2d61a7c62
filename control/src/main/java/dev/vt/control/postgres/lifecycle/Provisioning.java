package dev.vt.control.postgres.lifecycle;

import dev.vt.backup.format.WalHistory;
import dev.vt.control.apps.AppsDomain;
import dev.vt.control.compute.exec.CommandFailedException;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.postgres.archive.Archive;
import dev.vt.control.postgres.archive.DamagedArchiveException;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.database.RestoreWindow;
import dev.vt.control.postgres.guest.Administration;
import dev.vt.control.postgres.guest.PostgresInstance;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Deploys a new database, and creates or restores its data directory. Thread-safe. */
record Provisioning(Services services, MajorUpgrade upgrades) {
    /** How long a copy waits for its source to store the WAL up to the requested time. */
    private static final Duration MAX_WAIT_FOR_WAL = Duration.ofMinutes(10);

    private static final int MAX_TAKEN_TIMELINES = 1000;

    /**
     * Ends with the database running or failed.
     *
     * @param progress receives the current step
     * @throws IOException if it should be called again later
     */
    void run(Database database, BooleanSupplier abandoned, Consumer<String> progress) throws IOException {
        try {
            deploy(database);
            PostgresInstance instance = services.connect(database, abandoned);
            new Administration(instance).stage(database.settings());
            if (database.isUpgrade()) {
                upgrades.run(database, instance, progress);
                return;
            }
            Database.Origin origin = database.origin();
            if (!instance.hasData()) {
                progress.accept(
                        origin == null ? "creating the data directory" : "restoring the backup and replaying WAL");
                if (origin == null) {
                    instance.initialize();
                } else {
                    restore(database, origin, instance);
                }
            }
            services.append(database.id(), Database.Phase.CREATING, new DatabaseEvent.Initialized());
        } catch (CommandFailedException | DamagedArchiveException e) {
            fail(database, e);
        } catch (ProblemException e) {
            if (!Services.isPermanent(e.problem())) {
                throw e;
            }
            fail(database, e);
        }
    }

    private void fail(Database database, Exception cause) {
        services.change(database.id(), (draft, current) -> {
            if (current.phase() == Database.Phase.CREATING) {
                Edit<DatabaseEvent> edit = Databases.edit(draft, current);
                if (Database.Run.isRunning(current.lastImport())) {
                    edit.append(new DatabaseEvent.ImportChanged(
                            Database.Run.ended(current.id(), Services.describe(cause), draft.now())));
                }
                edit.append(new DatabaseEvent.Failed(Services.describe(cause)));
            }
        });
    }

    private void deploy(Database database) {
        AppsDomain apps = services.apps();
        if (database.isRestoredInPlace()) {
            new Members(services, database).retireLost();
        }
        if (apps.desired.processTypes(database.envId()).isEmpty()) {
            services.change(
                    database.id(),
                    (draft, _) ->
                            services.secrets().confirmNone(draft, apps.envs.require(database.org(), database.envId())));
            new Members(services, database).deploy(database.replication().primary());
        }
    }

    private void restore(Database database, Database.Origin origin, PostgresInstance instance) throws IOException {
        Database source = services.databases().get(origin.databaseId());
        RestoreWindow window = services.databases()
                .window(source)
                .filter(found -> !origin.time().isBefore(found.from()))
                .orElseThrow(() ->
                        unrestorable("the backups of " + source.name() + " for " + origin.time() + " have expired"));
        if (origin.time().isAfter(window.until())) {
            if (services.now().isAfter(database.row().createdAt().plus(MAX_WAIT_FOR_WAL))) {
                throw unrestorable(source.name() + " has not stored its WAL up to " + origin.time()
                        + "; it can be restored " + window.describe(origin.time()));
            }
            throw new IOException("waiting for " + source.name() + " to store its latest WAL");
        }
        RestoreWindow.Span span = window.spanAt(origin.time())
                .orElseThrow(() -> unrestorable(source.name() + " can be restored " + window.describe(origin.time())));
        Database.BaseBackup base = span.baseFor(origin.time());
        try (Archive archive = services.archives().open(source)) {
            long timeline = WalHistory.timelineOf(span.archived().lastSegment());
            Map<Long, String> histories = new TreeMap<>();
            if (WalHistory.timelineOf(base.firstSegment()) != timeline) {
                histories.put(timeline, archive.history(timeline));
            }
            if (database.isRestoredInPlace()) {
                takenTimelines(archive, timeline).forEach(taken -> histories.put(taken, ""));
            }
            WalHistory history = WalHistory.parse(timeline, histories.getOrDefault(timeline, ""));
            instance.restore(
                    stdin -> archive.readBaseBackup(base, stdin),
                    stdin -> archive.readSegments(
                            history, base.firstSegment(), span.archived().lastSegment(), stdin),
                    span.targetFor(origin.time()),
                    timeline,
                    histories,
                    database.isRestoredInPlace() ? "" : services.databases().scrub(database.id()));
        }
    }

    /** Returns the later timelines, whose WAL a new one must not overwrite. PostgreSQL starts the first that has no history file. */
    private static LongStream takenTimelines(Archive archive, long restored) throws IOException {
        long newest = archive.segments().stream()
                .mapToLong(WalHistory::timelineOf)
                .max()
                .orElse(restored);
        return LongStream.rangeClosed(restored + 1, newest).limit(MAX_TAKEN_TIMELINES);
    }

    private static ProblemException unrestorable(String detail) {
        return new ProblemException(Problem.of(ErrorCode.BACKUP_NOT_USABLE, detail));
    }
}
