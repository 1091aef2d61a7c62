package dev.vt.cli.postgres;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.rollout.WaitOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code vt postgres backup}. */
@Command(name = "backup", description = "Take a base backup now, and check that the store has the earlier ones")
@SuppressWarnings("NullAway.Init")
final class BackupDatabaseCommand extends DatabaseCommand {
    @Mixin
    private WaitOptions wait;

    @Override
    protected int run(Session session) {
        Database database = database(session);
        Doc response =
                session.change("POST", database.path(session) + "/backup", null, "backing up " + database.name());
        return new DatabaseWait("stored a base backup of " + database.name(), BackupDatabaseCommand::progress)
                .finish(session, wait, "started a base backup of " + database.name(), response, database.describe());
    }

    /** The server retries a failed backup, so an error does not end the wait. */
    private static DatabaseWait.Step progress(Database now) {
        if (now.status().equals("deleted") || now.status().equals("failed")) {
            return new DatabaseWait.Step(Outcome.FAILED, now.status(), now.detail());
        }
        return now.backup().basePending()
                ? new DatabaseWait.Step(null, "backing up", now.backup().error())
                : new DatabaseWait.Step(Outcome.SUCCEEDED, "backed up", "");
    }
}
