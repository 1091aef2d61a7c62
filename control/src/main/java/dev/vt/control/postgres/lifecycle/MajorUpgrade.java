package dev.vt.control.postgres.lifecycle;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.database.Observation;
import dev.vt.control.postgres.guest.PostgresInstance;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Fills a new database with a dump of one that has an older major version, and moves the attachments to it. The source refuses clients exactly
 * while the new one is being created and its import is running, so a failure or a deletion opens it again. Thread-safe.
 */
public record MajorUpgrade(Services services, Handover handover) {
    /** Moves all attachments of a database to another, in one batch. */
    @FunctionalInterface
    public interface Handover {
        void moveAll(Draft draft, Database from, Database to);
    }

    /** @throws IOException if it should be called again later */
    void run(Database copy, PostgresInstance instance, Consumer<String> progress) throws IOException {
        Database source = services.databases().get(requireNonNull(copy.origin()).databaseId());
        if (source.phase() != Database.Phase.RUNNING) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_STATE, "database " + source.name() + " was deleted"));
        }
        if (!instance.hasData()) {
            awaitClosed(source, copy);
            progress.accept("copying the data; " + source.name() + " refuses connections");
            instance.load(services.connect(source, instance.abandoned()));
        }
        services.change(copy.id(), (draft, current) -> {
            if (current.phase() == Database.Phase.CREATING) {
                handover.moveAll(draft, services.databases().get(source.id()), current);
                Edit<DatabaseEvent> edit = Databases.edit(draft, current);
                edit.append(new DatabaseEvent.ImportChanged(Database.Run.ended(copy.id(), null, draft.now())));
                edit.append(new DatabaseEvent.Initialized());
            }
        });
    }

    private void awaitClosed(Database source, Database copy) throws IOException {
        Database.Run run = copy.lastImport();
        if (run == null) {
            services.append(
                    copy.id(),
                    Database.Phase.CREATING,
                    new DatabaseEvent.ImportChanged(Database.Run.started(copy.id(), services.now())));
        } else if (services.now().isAfter(run.updatedAt().plus(PostgresInstance.LONG))) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_STATE, "copying the data timed out"));
        }
        Observation.Server server =
                services.databases().observation(source.id()).server();
        if (server == null || !copy.id().equals(server.closedFor())) {
            throw new IOException("waiting for " + source.name() + " to close its connections");
        }
    }
}
