package dev.vt.control.postgres.lifecycle;

import static java.util.Objects.requireNonNull;

import dev.vt.control.cluster.time.ClockState;
import dev.vt.control.compute.exec.CommandFailedException;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.database.RestoreWindow;
import dev.vt.control.postgres.guest.PostgresInstance;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Restore drills. A drill is a copy that reads all its rows, records the result with its source, and is deleted. Thread-safe. */
public record Drills(Services services) {
    private static final Duration FIRST_AFTER = Duration.ofDays(1);
    private static final Duration RETRY_AFTER = Duration.ofDays(1);
    private static final Duration TIMEOUT = Duration.ofHours(12);

    /** Adds a drill of the end of the restore window to the draft. */
    public void start(Draft draft, Database source, RestoreWindow window) {
        String unique = draft.newId("drill");
        String name = "drill-" + unique.substring(unique.length() - 10);
        String id = Creation.copyOf(
                        services,
                        source,
                        name,
                        new Database.Origin(source.id(), window.until(), false, true, false),
                        true)
                .addTo(draft, services);
        Databases.edit(draft, source).update(new DatabaseEvent.DrillChanged(Database.Run.started(id, draft.now())));
    }

    /** Starts a drill that is due in each org that has none running. */
    void schedule(List<Database> all) {
        Set<OrgScope> busy = all.stream()
                .filter(Database::isDrill)
                .map(Database::org)
                .collect(Collectors.toCollection(HashSet::new));
        for (Database database : all) {
            if (isDue(database) && !busy.contains(database.org())) {
                services.databases().window(database).ifPresent(window -> {
                    busy.add(database.org());
                    startScheduled(database, window);
                });
            }
        }
    }

    private boolean isDue(Database database) {
        Database.Run last = database.lastDrill();
        Instant due = last == null || ClockState.isPostdated(last.updatedAt(), services.now())
                ? database.row().createdAt().plus(FIRST_AFTER)
                : last.updatedAt()
                        .plus(
                                last.status() == Database.Run.Status.SUCCEEDED
                                        ? services.config().get().backup().drillEvery()
                                        : RETRY_AFTER);
        return database.phase() == Database.Phase.RUNNING
                && !database.baseBackups().isEmpty()
                && !services.now().isBefore(due);
    }

    private void startScheduled(Database database, RestoreWindow window) {
        try {
            services.change(database.id(), (draft, current) -> start(draft, current, window));
        } catch (ProblemException e) {
            if (Services.isPermanent(e.problem())) {
                Database.Run failed = Database.Run.ended(
                        services.context().ids().next("drill"), Services.describe(e), services.now());
                services.append(database.id(), Database.Phase.RUNNING, new DatabaseEvent.DrillChanged(failed));
            }
        }
    }

    boolean hasTimedOut(Database copy) {
        return services.now().isAfter(copy.row().createdAt().plus(TIMEOUT));
    }

    void check(Database copy, PostgresInstance instance) throws IOException {
        try {
            instance.readAllRows();
            finish(copy, null);
        } catch (CommandFailedException e) {
            finish(copy, e.getMessage());
        }
    }

    /**
     * Records the result, unless the drill has one, and deletes the copy.
     *
     * @param failure null if the drill succeeded
     */
    void finish(Database copy, @Nullable String failure) {
        services.change(copy.id(), (draft, current) -> {
            Database source =
                    services.databases().get(requireNonNull(current.origin()).databaseId());
            Database.Run run = source.lastDrill();
            if (!source.row().deleted() && run != null && run.id().equals(copy.id()) && Database.Run.isRunning(run)) {
                Databases.edit(draft, source)
                        .append(new DatabaseEvent.DrillChanged(Database.Run.ended(copy.id(), failure, draft.now())));
            }
            if (current.phase() != Database.Phase.DELETING) {
                Databases.edit(draft, current).append(new DatabaseEvent.DeletionRequested());
            }
        });
    }
}
