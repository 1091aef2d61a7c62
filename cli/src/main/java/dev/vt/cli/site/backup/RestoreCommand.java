package dev.vt.cli.site.backup;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        description = "Replace the content of an environment with a backup, after showing what is discarded")
@SuppressWarnings("NullAway.Init")
final class RestoreCommand extends VtCommand {
    @Parameters(paramLabel = Backups.LABEL, description = Backups.DESCRIPTION)
    private String name;

    @Option(
            names = "--to",
            paramLabel = SiteEnvRef.LABEL,
            description = "Environment to replace; URLs are rewritten (default: the backup's own)")
    private @Nullable String to;

    @Option(
            names = "--scope",
            paramLabel = "SCOPE",
            description = "What to restore: " + Backups.SCOPES + " (default: all that the backup has)")
    private @Nullable String scope;

    @Option(names = "--skip-backup", description = "Do not back up the current content first")
    private boolean skipBackup;

    @Option(names = "--dry-run", description = "Only show what would be discarded")
    private boolean dryRun;

    @Mixin
    private JobWait wait;

    @Override
    protected int run(Session session) {
        Backups.checkScope(scope);
        Doc backup = Backups.resolve(session, name);
        String id = backup.str("id");
        SiteEnvRef env = to == null ? origin(session, backup) : SiteEnvRef.resolve(session, to);
        Map<String, Object> body =
                new LinkedHashMap<>(Map.of("backup_id", id, "scope", scope == null ? backup.str("scope") : scope));
        Doc preview =
                session.api().query(env.path() + "/restore-preview", body, "counting the newer data of " + env.label());
        if (dryRun) {
            if (session.globals().isJson()) {
                session.print("vt.site_restore_preview/v1", "item", preview);
            } else {
                describe(id, preview).forEach(session.out()::println);
            }
            return 0;
        }
        describe(id, preview).forEach(session::note);
        Confirm.byTyping(session, env.label(), "replace the content of " + env.label());
        body.put("confirm", env.label());
        body.put("skip_backup", skipBackup);
        String activity = "restoring " + env.label();
        Doc response = session.change("POST", env.path() + "/restore", body, activity);
        return wait.finish(
                session,
                response,
                activity,
                job -> Backups.replaced(session, response, job, env, "restored backup " + id + " to " + env.label()));
    }

    private static SiteEnvRef origin(Session session, Doc backup) {
        String path = ApiClient.path(session.target().orgPath() + "/site-envs", "site_id", backup.str("site_id"));
        if (session.api().list(path, "finding " + backup.str("target")).stream()
                .noneMatch(env -> env.str("id").equals(backup.str("site_env_id")))) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "the environment " + backup.str("target") + " of this backup was deleted",
                    "vt sites backups restore " + backup.str("id") + " --to SITE"));
        }
        return SiteEnvRef.resolve(session, backup.str("site_env_id"));
    }

    private static List<String> describe(String id, Doc preview) {
        String parts = switch (preview.str("scope")) {
            case "db" -> "the database";
            case "files" -> "the code and uploads";
            default -> "the database, code and uploads";
        };
        List<String> lines = new ArrayList<>();
        lines.add("Backup " + id + " of " + preview.str("origin") + ", taken " + Text.time(preview.str("taken_at"))
                + ", replaces " + parts + " of " + preview.str("target") + ".");
        lines.add(
                preview.flag("same_environment")
                        ? "Every change since then is discarded, including data in the tables of plugins."
                        : "All of that content is discarded, whatever its age.");
        String counts = preview.list("discards").stream()
                .map(count -> Text.safe(count.str("what")) + ": " + count.number("count"))
                .collect(Collectors.joining(", "));
        lines.add(preview.get("count_error")
                .text()
                .map(error -> "The newer data could not be counted: " + Text.safe(error))
                .orElse(
                        counts.isEmpty()
                                ? "No newer posts, orders, comments, users or files were found."
                                : "Added or changed since the backup: " + counts + "."));
        return lines;
    }
}
