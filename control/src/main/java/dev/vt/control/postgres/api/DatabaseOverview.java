package dev.vt.control.postgres.api;

import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.RunningOperation;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.Observation;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.eventlog.Owner;
import dev.vt.manifest.Sizes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports the problems and the running operations of databases. A missing instance is reported for its app. Thread-safe. */
record DatabaseOverview(Services services, DatabaseViews views) {
    static final String ADD_STORE = "vt backups setup s3:https://HOST/BUCKET";

    static final Duration MAX_LAG = Duration.ofMinutes(5);
    private static final int MIN_FREE_PERCENT = 15;

    /** Leaves space for a suffix within the 40 characters of a name. */
    private static final int MAX_STEM = 35;

    List<ActiveProblem> problems(Predicate<Owner> visible) {
        Instant now = services.context().clock().instant();
        List<Database> all = services.databases().live();
        return all.stream()
                .filter(database -> visible.test(database.owner())
                        && !database.isDrill()
                        && !database.isTemporary()
                        && database.phase() != Database.Phase.DELETING)
                .flatMap(database -> Stream.concat(
                        problems(
                                subject(database),
                                views.of(database),
                                services.archives().storeFor(database).isPresent(),
                                now)
                                .stream(),
                        Stream.concat(asciiSearch(database, all).stream(), findings(database, now).stream())))
                .toList();
    }

    private List<ActiveProblem> findings(Database database, Instant now) {
        return FindingProblems.of(
                subject(database), database.name(), services.databases().findings(database.id()), now);
    }

    /** A database that was upgraded is no longer reported, unless it still has clients. */
    private Optional<ActiveProblem> asciiSearch(Database database, List<Database> all) {
        Observation.Server server =
                services.databases().observation(database.id()).server();
        if (server == null
                || !server.asciiSearch()
                || (database.clients().attachments().isEmpty()
                        && all.stream().anyMatch(other -> replaces(other, database)))) {
            return Optional.empty();
        }
        String name = database.name();
        return Optional.of(ActiveProblem.warning(
                "database_ascii_search",
                subject(database),
                "text search in database " + name + " is wrong for characters beyond ASCII",
                "it was created with LC_CTYPE=C; clients are refused while the fix copies its data",
                "vt postgres upgrade " + name + " --as " + name.substring(0, Math.min(name.length(), MAX_STEM))
                        + "-utf8"));
    }

    private static boolean replaces(Database copy, Database source) {
        Database.Origin origin = copy.origin();
        return origin != null
                && origin.upgrade()
                && origin.databaseId().equals(source.id())
                && copy.phase() == Database.Phase.RUNNING;
    }

    private static Subject subject(Database database) {
        return new Subject(Subject.Kind.DATABASE, database.id(), database.name(), database.owner());
    }

    private static List<ActiveProblem> problems(
            Subject subject, DatabaseResponse database, boolean hasStore, Instant now) {
        String name = "database " + database.name();
        String describe = "vt postgres describe " + database.name();
        if (database.status() == DatabaseResponse.Status.FAILED) {
            return List.of(ActiveProblem.error(
                    "database_failed",
                    subject,
                    name + " could not be created",
                    database.detail(),
                    "vt postgres delete " + database.name()));
        }
        List<ActiveProblem> found = new ArrayList<>();
        String grow = "vt postgres resize " + database.name() + " --disk " + Sizes.text(2 * database.diskBytes());
        Long free = database.freeBytes();
        if (database.status() == DatabaseResponse.Status.READ_ONLY) {
            found.add(ActiveProblem.error(
                    "database_disk_full", subject, name + " is read-only, because its disk was full", null, grow));
        } else if (free != null && free * 100 < database.diskBytes() * MIN_FREE_PERCENT) {
            found.add(ActiveProblem.warning(
                    "database_disk_low",
                    subject,
                    "the disk of " + name + " is nearly full",
                    (free >> 20) + " MiB are free",
                    grow));
        }
        StandbyResponse standby = database.standby();
        if (standby != null && standby.detail() != null) {
            found.add(ActiveProblem.warning(
                    "database_standby_unavailable",
                    subject,
                    name + " has no standby that can take over",
                    standby.detail(),
                    describe));
        }
        DatabaseResponse.Backup backup = database.backup();
        Instant until = backup.restorableUntil();
        if (backup.error() != null) {
            found.add(ActiveProblem.error(
                    "database_backup_failed",
                    subject,
                    "the backup of " + name + " is failing",
                    backup.error(),
                    describe));
        } else if (!hasStore) {
            found.add(ActiveProblem.warning(
                    "database_not_backed_up",
                    subject,
                    name + " is not backed up",
                    "the cluster has no backup store",
                    ADD_STORE));
        } else if (free != null && until != null && now.isAfter(until.plus(MAX_LAG))) {
            found.add(ActiveProblem.warning(
                    "database_backup_lagging",
                    subject,
                    "the backup of " + name + " is behind",
                    "it can be restored only until " + until.truncatedTo(ChronoUnit.SECONDS),
                    describe));
        }
        Instant lostAt = backup.lostAt();
        if (lostAt != null && now.isBefore(lostAt.plus(ActiveProblem.FAILURE_SHOWN_FOR))) {
            found.add(ActiveProblem.error(
                    "database_backup_lost",
                    subject,
                    "the backup store has lost backups of " + name,
                    until == null
                            ? "it cannot be restored until a new base backup is complete"
                            : "the restore window has only the times that remain",
                    describe));
        }
        Database.Run drill = database.lastDrill();
        if (drill != null && drill.status() == Database.Run.Status.FAILED) {
            found.add(ActiveProblem.error(
                    "database_drill_failed",
                    subject,
                    "the last restore drill of " + name + " failed",
                    drill.detail(),
                    "vt postgres drill " + database.name()));
        }
        Database.Run copied = database.lastImport();
        if (copied != null
                && copied.status() == Database.Run.Status.FAILED
                && now.isBefore(copied.updatedAt().plus(ActiveProblem.FAILURE_SHOWN_FOR))) {
            found.add(ActiveProblem.warning(
                    "database_import_failed",
                    subject,
                    "the import into " + name + " failed",
                    copied.detail(),
                    describe));
        }
        return found;
    }

    List<RunningOperation> operations() {
        List<RunningOperation> running = new ArrayList<>();
        for (Database database : services.databases().live()) {
            Database.Run copying = database.lastImport();
            if (database.phase() == Database.Phase.CREATING && database.origin() != null) {
                String detail = services.databases().observation(database.id()).detail();
                running.add(operation(
                        database,
                        database.id(),
                        database.isDrill() ? "drill" : database.isUpgrade() ? "upgrade" : "restore",
                        detail,
                        database.row().createdAt()));
            } else if (copying != null && Database.Run.isRunning(copying)) {
                running.add(operation(database, copying.id(), "import", null, copying.updatedAt()));
            }
        }
        return running;
    }

    private static RunningOperation operation(
            Database database, String id, String action, @Nullable String detail, Instant since) {
        return new RunningOperation(
                id,
                RunningOperation.Kind.RESTORE,
                action,
                subject(database),
                false,
                detail,
                since,
                "vt postgres describe " + database.name());
    }
}
