package dev.vt.cli.site;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Units;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.site.job.JobWait;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt sites configure}. */
@Command(
        name = "configure",
        description = "Change the settings of an environment; without flags, apply the recorded settings again")
@SuppressWarnings("NullAway.Init")
final class ConfigureCommand extends VtCommand {
    private static final String SWITCH = "on|off";

    @Parameters(paramLabel = SiteEnvRef.LABEL, description = SiteEnvRef.DESCRIPTION)
    private String name;

    @Option(
            names = "--php-version",
            paramLabel = "VERSION",
            description = "A PHP version that the host offers, such as 8.4, or 'default' for the host's own")
    private @Nullable String phpVersion;

    @Option(
            names = "--php-memory",
            converter = Units.Mebibytes.class,
            paramLabel = "MB",
            description = "Memory limit of a PHP request")
    private @Nullable Integer memory;

    @Option(
            names = "--php-upload",
            converter = Units.Mebibytes.class,
            paramLabel = "MB",
            description = "Maximum size of an upload")
    private @Nullable Integer upload;

    @Option(
            names = "--php-max-execution",
            converter = Units.Seconds.class,
            paramLabel = "SECONDS",
            description = "Time limit of a PHP request")
    private @Nullable Integer maxExecution;

    @Option(names = "--php-workers", paramLabel = "N", description = "Maximum number of concurrent PHP requests")
    private @Nullable Integer workers;

    @Option(names = "--page-cache", paramLabel = SWITCH, description = "Cache whole pages in nginx")
    private @Nullable String pageCache;

    @Option(names = "--object-cache", paramLabel = SWITCH, description = "Cache WordPress objects in Redis")
    private @Nullable String objectCache;

    @Option(
            names = "--file-modifications",
            paramLabel = "open|locked",
            description = "Whether WordPress may install and edit plugins and themes")
    private @Nullable String fileModifications;

    @Option(names = "--basic-auth", paramLabel = SWITCH, description = "Ask visitors for a password")
    private @Nullable String basicAuth;

    @Option(names = "--mail", paramLabel = SWITCH, description = "Let WordPress send mail")
    private @Nullable String mail;

    @Option(names = "--cron", paramLabel = SWITCH, description = "Run WordPress cron from a system timer")
    private @Nullable String cron;

    @Option(names = "--outbound-http", paramLabel = SWITCH, description = "Let WordPress call other servers")
    private @Nullable String outboundHttp;

    @Option(
            names = "--health-path",
            paramLabel = "PATH",
            description = "Path that the health check also requests; repeatable; replaces the list, and '' clears it")
    private @Nullable List<String> healthPaths;

    @Option(
            names = "--persistent-dir",
            paramLabel = "PATH",
            description =
                    "Directory of the web root that all releases share; repeatable; replaces the list, and '' clears it")
    private @Nullable List<String> persistentDirs;

    @Mixin
    private JobWait wait;

    @Override
    protected int run(Session session) {
        Body body = new Body()
                .put("php_memory_mb", memory)
                .put("php_upload_mb", upload)
                .put("php_max_execution_seconds", maxExecution)
                .put("php_workers", workers)
                .put("page_cache", isOn("--page-cache", pageCache))
                .put("object_cache", isOn("--object-cache", objectCache))
                .put("file_modifications", fileModifications)
                .put("basic_auth", isOn("--basic-auth", basicAuth))
                .put("mail", isOn("--mail", mail))
                .put("cron", isOn("--cron", cron))
                .put("outbound_http", isOn("--outbound-http", outboundHttp))
                .put("health_paths", nonEmpty(healthPaths))
                .put("persistent_dirs", nonEmpty(persistentDirs));
        if (phpVersion != null) {
            if (!phpVersion.matches("default|[0-9]{1,2}\\.[0-9]{1,2}")) {
                throw usage("--php-version must have two parts, such as 8.4, or be default");
            }
            body.fields().put("php_version", phpVersion.equals("default") ? null : phpVersion);
        }
        SiteEnvRef env = SiteEnvRef.resolve(session, name);
        String activity = "configuring " + env.label();
        Doc response = session.change("PATCH", env.path() + "/settings", body.fields(), activity);
        return wait.finish(
                session,
                response,
                activity,
                "configured " + env.label(),
                new Receipt.Next("describe", "vt sites describe " + env.label()));
    }

    private static @Nullable List<String> nonEmpty(@Nullable List<String> paths) {
        return paths == null
                ? null
                : paths.stream().filter(path -> !path.isEmpty()).toList();
    }

    private @Nullable Boolean isOn(String flag, @Nullable String value) {
        if (value != null && !value.equals("on") && !value.equals("off")) {
            throw usage(flag + " must be on or off");
        }
        return value == null ? null : value.equals("on");
    }
}
