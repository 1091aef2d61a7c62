package dev.vt.cli.site.backup;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.download.DownloadTarget;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that create, list, download and clean up backups, and the one that exports a database. */
final class BackupCommands {
    static final String NO_STORE =
            "the cluster has no backup store, so backups are in the server's data directory and are lost with it;"
                    + " an operator can set backup.stores";

    private BackupCommands() {}

    @Command(name = "create", description = "Back up an environment")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = SiteEnvRef.LABEL, description = SiteEnvRef.DESCRIPTION)
        private String name;

        @Option(
                names = "--scope",
                paramLabel = "SCOPE",
                description = "What to back up: " + Backups.SCOPES + " (default: full)")
        private String scope = "full";

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            Backups.checkScope(scope);
            SiteEnvRef env = SiteEnvRef.resolve(session, name);
            String activity = "backing up " + env.label();
            Doc response = session.change("POST", env.path() + "/backups", Map.of("scope", scope), activity);
            return wait.finish(session, response, activity, job -> {
                Doc result = job.get("result");
                String id = result.str("backup_id");
                String sentence = "created backup " + id + " of " + env.label() + " ("
                        + Text.roundedSize(result.number("size_bytes")) + ")";
                return JobWait.receipt(
                                session,
                                JobWait.withResource(response, job),
                                sentence,
                                new Receipt.Next("download", "vt sites backups download " + id))
                        .withWarnings(result.str("store").startsWith("server:") ? List.of(NO_STORE) : List.of());
            });
        }
    }

    @Command(name = "list", description = "List backups, including those of deleted sites")
    static final class ListBackups extends VtCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = SiteEnvRef.LABEL,
                description = "Only the backups of this site or environment")
        private String name = "";

        @Option(names = "--all", description = "Include expired backups")
        private boolean all;

        @Override
        protected int run(Session session) {
            String filter = name.contains("/") ? "target" : "site_name";
            String path = ApiClient.path(
                    Backups.path(session), filter, Backups.label(name), "include_deleted", all ? "true" : "");
            List<Doc> backups = session.api().list(path, "listing backups");
            if (backups.isEmpty() && !name.isEmpty()) {
                // Reports a misspelled name.
                SiteEnvRef _ = SiteEnvRef.resolve(session, name);
            }
            session.printList("site_backup", backups, () -> print(session, backups));
            return 0;
        }

        private static void print(Session session, List<Doc> backups) {
            if (backups.isEmpty()) {
                session.note("no backups");
                return;
            }
            Table table =
                    new Table("ID", "ENVIRONMENT", "SCOPE", "REASON", "STATUS", "SIZE", "TAKEN", "RETAINED UNTIL");
            for (Doc backup : backups) {
                table.row(
                        backup.str("id"),
                        backup.str("target"),
                        backup.str("scope"),
                        backup.str("reason"),
                        backup.str("status"),
                        backup.get("size_bytes").isNull() ? "" : Text.roundedSize(backup.number("size_bytes")),
                        Text.time(backup.str("taken_at")),
                        Text.time(backup.str("retain_until")));
            }
            table.print(session.out(), session.width());
        }
    }

    @Command(name = "download", description = "Download a backup as a tar archive that vt sites import accepts")
    @SuppressWarnings("NullAway.Init")
    static final class Download extends VtCommand {
        @Parameters(paramLabel = Backups.LABEL, description = Backups.DESCRIPTION)
        private String name;

        @Mixin
        private DownloadTarget target;

        @Override
        protected int run(Session session) {
            Doc backup = Backups.resolve(session, name);
            String id = backup.str("id");
            target.save(
                    session,
                    Backups.path(session) + "/" + id + "/archive",
                    fileName(backup.str("target") + "-" + id) + ".tar",
                    "downloading backup " + id);
            return 0;
        }
    }

    @Command(
            name = "cleanup",
            description =
                    "Delete the backups of a site that are past their retention date; this also runs automatically")
    @SuppressWarnings("NullAway.Init")
    static final class Cleanup extends VtCommand {
        @Parameters(paramLabel = "SITE", description = "Site name")
        private String name;

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            SiteEnvRef env = SiteEnvRef.resolve(session, name);
            String activity = "cleaning up the backups of " + env.site();
            Doc response = session.change("POST", env.path() + "/backup-cleanup", null, activity);
            return wait.finish(
                    session,
                    response,
                    activity,
                    job -> JobWait.receipt(
                            session,
                            JobWait.withResource(response, job),
                            "deleted " + job.get("result").number("deleted") + " backups of " + env.site(),
                            new Receipt.Next("list", "vt sites backups list " + env.site())));
        }
    }

    @Command(name = "export", description = "Download an SQL dump of the database")
    @SuppressWarnings("NullAway.Init")
    static final class ExportDatabase extends VtCommand {
        @Parameters(paramLabel = SiteEnvRef.LABEL, description = SiteEnvRef.DESCRIPTION)
        private String name;

        @Mixin
        private DownloadTarget target;

        @Override
        protected int run(Session session) {
            SiteEnvRef env = SiteEnvRef.resolve(session, name);
            target.save(
                    session,
                    env.path() + "/database",
                    fileName(env.label()) + ".sql",
                    "exporting the database of " + env.label());
            return 0;
        }
    }

    private static String fileName(String label) {
        return label.replaceAll("[^A-Za-z0-9_-]", "-");
    }
}
