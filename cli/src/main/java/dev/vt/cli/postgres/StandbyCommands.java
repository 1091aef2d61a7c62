package dev.vt.cli.postgres;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Text;
import dev.vt.cli.rollout.WaitOptions;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Adds, removes and promotes the standby of a database. */
final class StandbyCommands {
    private StandbyCommands() {}

    @SuppressWarnings("NullAway.Init")
    abstract static class Change extends DatabaseCommand {
        @Mixin
        private WaitOptions wait;

        final int send(
                Session session, Database database, String method, @Nullable Map<String, String> body, String action) {
            Doc response = session.change(method, database.path(session) + "/standby", body, action);
            return DatabaseWait.forSettled(database)
                    .finish(session, wait, "started " + action, response, database.describe());
        }
    }

    @Command(name = "add", description = "Add a synchronous standby on another node, with automatic failover")
    static final class Add extends Change {
        @Option(
                names = "--region",
                paramLabel = "NAME",
                description = "Region, if not that of the primary; every commit then waits for a round trip")
        private @Nullable String region;

        @Override
        protected int run(Session session) {
            Database database = database(session);
            return send(
                    session,
                    database,
                    "PUT",
                    region == null ? null : Map.of("region", region),
                    "adding a standby to " + database.name());
        }
    }

    @Command(name = "remove", description = "Remove the standby, which ends automatic failover")
    static final class Remove extends Change {
        @Override
        protected int run(Session session) {
            Database database = database(session);
            Confirm.byTyping(session, database.name(), "remove the standby of " + database.name());
            return send(session, database, "DELETE", null, "removing the standby of " + database.name());
        }
    }

    @Command(name = "switchover", description = "Make the standby the primary; clients must reconnect")
    @SuppressWarnings("NullAway.Init")
    static final class Switchover extends DatabaseCommand {
        @Option(names = "--force", description = "Promote a standby that is behind, and lose the commits that it lacks")
        private boolean force;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Database database = database(session);
            Database.Standby standby = database.standby();
            if (force && standby != null && !standby.inSyncUntil().isEmpty()) {
                Confirm.byTyping(
                        session,
                        database.name(),
                        "lose the commits of " + database.name() + " since " + Text.time(standby.inSyncUntil()));
            }
            Doc response = session.change(
                    "POST",
                    database.path(session) + "/switchover",
                    Map.of("force", force),
                    "switching " + database.name() + " over");
            Database started = Database.of(response);
            Database.Standby next = started.standby();
            String node = next != null && next.status().equals("taking_over") ? next.node() : started.node();
            return new DatabaseWait("the primary of " + database.name() + " is on " + node, now -> progress(now, node))
                    .finish(
                            session,
                            wait,
                            "started a switchover of " + database.name() + " to " + node,
                            response,
                            database.describe());
        }

        private static DatabaseWait.Step progress(Database now, String node) {
            DatabaseWait.Step step =
                    DatabaseWait.forStatus(now, "ready").progress().apply(now);
            return step.outcome() == Outcome.SUCCEEDED && !now.node().equals(node)
                    ? new DatabaseWait.Step(Outcome.FAILED, now.status(), "the standby did not take over")
                    : step;
        }
    }
}
