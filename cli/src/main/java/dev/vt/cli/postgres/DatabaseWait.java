package dev.vt.cli.postgres;

import static java.util.Objects.requireNonNull;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.cli.rollout.Waiter;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code --wait} for work on a database.
 *
 * @param done the sentence of the receipt after a success
 */
record DatabaseWait(String done, Function<Database, Step> progress) {
    /** @param outcome null while the work continues */
    record Step(@Nullable Outcome outcome, String status, String detail) {}

    static DatabaseWait forStatus(Database database, String wanted) {
        return new DatabaseWait("database " + database.name() + " is " + wanted, now -> {
            boolean failed = now.status().equals("failed") || now.status().equals("deleted");
            return new Step(
                    now.status().equals(wanted) ? Outcome.SUCCEEDED : failed ? Outcome.FAILED : null,
                    now.status(),
                    now.detail());
        });
    }

    /** Waits until the database is ready, and its standby, if it has one, is in sync. */
    static DatabaseWait forSettled(Database database) {
        DatabaseWait ready = forStatus(database, "ready");
        return new DatabaseWait(ready.done(), now -> {
            Step step = ready.progress().apply(now);
            Database.Standby standby = now.standby();
            return step.outcome() != Outcome.SUCCEEDED
                            || standby == null
                            || standby.status().equals("in_sync")
                    ? step
                    : new Step(null, "ready, standby " + standby.status(), standby.detail());
        });
    }

    /** Fails if the database has settled by reverting the change. */
    DatabaseWait unlessReverted(Function<Database, String> cause) {
        return new DatabaseWait(done, now -> {
            Step step = progress.apply(now);
            return step.outcome() == Outcome.SUCCEEDED && !cause.apply(now).isEmpty()
                    ? new Step(Outcome.FAILED, step.status(), cause.apply(now))
                    : step;
        });
    }

    static DatabaseWait forRun(String what, Function<Database, Database.@Nullable Run> last) {
        return new DatabaseWait(what + " succeeded", now -> {
            Database.Run run = requireNonNull(last.apply(now));
            Outcome outcome = switch (run.status()) {
                case "succeeded" -> Outcome.SUCCEEDED;
                case "failed" -> Outcome.FAILED;
                default -> now.status().equals("deleted") ? Outcome.FAILED : null;
            };
            return new Step(outcome, what + " " + run.status(), run.detail());
        });
    }

    /** Prints the receipt, after waiting if that was requested, and returns the exit code. */
    int finish(Session session, WaitOptions options, String started, Doc response, Receipt.Next... next) {
        Receipt receipt =
                new Receipt(started, session.target().label(), response, session.idempotencyKey(), List.of(next));
        if (!options.isRequested()) {
            receipt.print(session);
            return 0;
        }
        Database database = Database.of(response);
        Waiter.Result result = Waiter.poll(session, options, () -> observe(session, database));
        return EnvWait.print(
                session,
                switch (result.outcome()) {
                    case SUCCEEDED -> receipt.withSentence(done);
                    case FAILED, ROLLED_BACK, SUPERSEDED ->
                        receipt.withSentence(started + ", but it did not complete")
                                .withNext(List.of(database.describe()));
                    case TIMEOUT, INTERRUPTED -> receipt;
                },
                result);
    }

    Waiter.Observation observe(Session session, Database database) {
        Step step = progress.apply(session.api()
                .get(database.path(session), "reading database " + database.name())
                .as(Database.class));
        return new Waiter.Observation(
                step.outcome(),
                step.detail().isEmpty() ? List.of() : List.of(step.detail()),
                Map.of(
                        database.id(),
                        database.name() + " " + step.status() + (step.detail().isEmpty() ? "" : ": " + step.detail())),
                Map.of("id", database.id(), "status", step.status()));
    }
}
