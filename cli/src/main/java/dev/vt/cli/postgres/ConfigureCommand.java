package dev.vt.cli.postgres;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.rollout.WaitOptions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt postgres configure}. */
@Command(name = "configure", description = "Change the settings of a database, and restart it if they need that")
@SuppressWarnings("NullAway.Init")
final class ConfigureCommand extends DatabaseCommand {
    @Parameters(
            index = "1..*",
            paramLabel = "NAME=VALUE",
            description = "PostgreSQL parameter; NAME= restores its default")
    private List<String> assignments = List.of();

    @Option(
            names = "--allow-create-database",
            description = "Let apps create databases, as Django's tests and Prisma's migrations do")
    private boolean allow;

    @Option(names = "--deny-create-database", description = "Stop apps from creating databases")
    private boolean deny;

    @Mixin
    private WaitOptions wait;

    @Override
    protected int run(Session session) {
        Map<String, String> settings = new TreeMap<>();
        for (String assignment : assignments) {
            int equals = assignment.indexOf('=');
            if (equals < 1) {
                throw usage("expected NAME=VALUE, got '" + assignment + "'");
            }
            settings.put(assignment.substring(0, equals).toLowerCase(Locale.ROOT), assignment.substring(equals + 1));
        }
        if (allow && deny) {
            throw usage("specify only one of --allow-create-database and --deny-create-database");
        }
        if (settings.isEmpty() && !allow && !deny) {
            throw usage("nothing to change: specify NAME=VALUE or a flag");
        }
        Map<String, Object> body = allow || deny
                ? Map.of("settings", settings, "allow_create_database", allow)
                : Map.of("settings", settings);
        Database database = database(session);
        String action = "configuring database " + database.name();
        Doc response = session.change("PATCH", database.path(session) + "/settings", body, action);
        return DatabaseWait.forSettled(database)
                .unlessReverted(Database::settingsError)
                .finish(session, wait, "started " + action, response, database.describe());
    }
}
