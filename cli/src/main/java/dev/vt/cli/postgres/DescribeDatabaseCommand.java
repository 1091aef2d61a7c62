package dev.vt.cli.postgres;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.manifest.Sizes;
import java.time.Instant;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** {@code vt postgres describe}. */
@Command(name = "describe", description = "Show the status, free space, restore window and attachments of a database")
final class DescribeDatabaseCommand extends DatabaseCommand {
    @Override
    protected int run(Session session) {
        Doc item = DescribeCommand.find(session, PostgresCli.DATABASE, nameOrId);
        if (session.globals().isJson() || session.globals().isIds()) {
            return DescribeCommand.describe(session, PostgresCli.DATABASE, item, 0);
        }
        Database database = item.as(Database.class);
        Database.Backup backup = database.backup();
        session.out().println(Text.safe("database " + database.name()));
        line(session, "id", database.id());
        line(session, "status", explained(database.status(), database.detail()));
        line(session, "version", database.version());
        line(session, "image", database.image());
        line(session, "host", database.host());
        line(session, "node", database.node());
        line(session, "region", database.region());
        line(session, "standby", standby(database.standby()));
        line(session, "memory", Sizes.text(database.memoryBytes()));
        line(
                session,
                "disk",
                Sizes.text(database.diskBytes()) + (database.free().isEmpty() ? "" : ", " + database.free() + " free"));
        new TreeMap<>(database.settings()).forEach((name, value) -> line(session, "setting", name + "=" + value));
        line(session, "needs restart", String.join(", ", database.pendingRestart()));
        line(session, "settings error", database.settingsError());
        line(session, "upgrade error", database.upgradeError());
        line(session, "needs reindex", String.join(", ", database.staleCollations()));
        line(session, "apps may", database.allowCreateDatabase() ? "create databases" : "");
        for (Database.Attachment each : database.attachments()) {
            line(
                    session,
                    "attached to",
                    session.labels().of(each.envId()) + " as " + each.variable()
                            + (each.ready() ? "" : " (role pending)")
                            + (each.rotating() ? " (the previous password is still valid)" : ""));
        }
        line(
                session,
                "backup store",
                backup.store().isEmpty() ? "none; the database is not backed up" : backup.store());
        String window = database.backup().window();
        line(session, "restorable", window.isEmpty() ? "no" : window);
        backup.gaps()
                .forEach(gap -> line(
                        session,
                        "except between",
                        Text.time(gap.since()) + " and "
                                + Text.time(Instant.parse(gap.until())
                                        .plusSeconds(1)
                                        .toString())));
        line(
                session,
                "WAL not stored",
                backup.pendingWalBytes() == 0 ? "" : Text.roundedSize(backup.pendingWalBytes()));
        line(session, "backup error", backup.error());
        Database.Origin origin = database.restoredFrom();
        line(session, "restored from", origin == null ? "" : origin.databaseId() + " at " + Text.time(origin.time()));
        line(session, "last drill", result(database.lastDrill()));
        line(session, "last import", result(database.lastImport()));
        if (!database.status().equals("deleted")) {
            line(session, "logs", "vt logs --app " + database.serverApp() + " --env db");
        }
        return 0;
    }

    private static String standby(Database.@Nullable Standby standby) {
        if (standby == null) {
            return "none";
        }
        return explained(
                standby.status()
                        + (standby.node().isEmpty() ? "" : " on " + standby.node())
                        + (standby.region().isEmpty() ? "" : " in " + standby.region())
                        + (standby.lagBytes() == null ? "" : ", lag " + Text.roundedSize(standby.lagBytes())),
                standby.detail());
    }

    private static String result(Database.@Nullable Run run) {
        return run == null ? "" : explained(run.status() + " (" + Text.time(run.updatedAt()) + ")", run.detail());
    }

    private static String explained(String status, String detail) {
        return detail.isEmpty() ? status : status + ": " + detail;
    }

    private static void line(Session session, String label, String value) {
        if (!value.isEmpty()) {
            session.out().printf("  %-15s %s%n", label, Text.safe(value));
        }
    }
}
