package dev.vt.cli.postgres;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import picocli.CommandLine.Parameters;

/** A command whose first argument is a database. */
@SuppressWarnings("NullAway.Init")
abstract class DatabaseCommand extends VtCommand {
    @Parameters(index = "0", paramLabel = "DATABASE", description = "Database name or ID")
    protected String nameOrId;

    protected final Database database(Session session) {
        return Database.find(session, nameOrId);
    }
}
