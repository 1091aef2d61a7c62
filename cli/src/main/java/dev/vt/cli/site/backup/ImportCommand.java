package dev.vt.cli.site.backup;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.file.Uploads;
import dev.vt.cli.site.job.JobWait;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "import", description = "Replace the content of an environment with a WordPress site from elsewhere")
@SuppressWarnings("NullAway.Init")
final class ImportCommand extends VtCommand {
    @Parameters(index = "0", paramLabel = SiteEnvRef.LABEL, description = SiteEnvRef.DESCRIPTION)
    private String name;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "FILE",
            description =
                    "A zip or tar of wp-content or a web root, with an SQL dump inside or beside it; a .wpress archive; or the files of an UpdraftPlus backup. Add wp-config.php if they lack it")
    private List<Path> files;

    @Option(
            names = "--old-url",
            paramLabel = "URL",
            description = "Another address to rewrite, besides the one in the dump; repeatable")
    private List<String> oldUrls = new ArrayList<>();

    @Option(names = "--skip-backup", description = "Do not back up the current content first")
    private boolean skipBackup;

    @Mixin
    private JobWait wait;

    @Override
    protected int run(Session session) {
        checkBeforeUpload(session);
        SiteEnvRef env = SiteEnvRef.resolve(session, name);
        Confirm.byTyping(session, env.label(), "replace the database, code and uploads of " + env.label());
        List<String> uploads =
                files.stream().map(file -> Uploads.send(session, file)).toList();
        Map<String, Object> body =
                Map.of("upload_ids", uploads, "old_urls", oldUrls, "confirm", env.label(), "skip_backup", skipBackup);
        String activity = "importing into " + env.label();
        Doc response = session.change("POST", env.path() + "/import", body, activity);
        return wait.finish(
                session,
                response,
                activity,
                job -> Backups.replaced(session, response, job, env, "imported the site into " + env.label()));
    }

    /** The host checks the content. These checks only save a long upload. */
    private void checkBeforeUpload(Session session) {
        for (Path file : files) {
            Uploads.check(session, file);
            if (file.toString().toLowerCase(Locale.ROOT).endsWith(".daf")) {
                throw new CliException(CliError.usage(
                        "archive_unsupported",
                        file + " is a Duplicator archive (.daf), which is not supported",
                        "create a zip or tar archive of wp-content and an SQL dump of the database"));
            }
        }
        for (String url : oldUrls) {
            if (!url.matches("https?://.+")) {
                throw new CliException(CliError.usage(
                        "invalid_argument",
                        "'" + url + "' is not a URL",
                        "use for example --old-url https://www.example.com"));
            }
        }
    }
}
