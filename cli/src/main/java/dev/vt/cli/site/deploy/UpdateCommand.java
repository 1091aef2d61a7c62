package dev.vt.cli.site.deploy;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vt sites updates apply}. */
@Command(
        name = "update",
        description = "Update WordPress, plugins and themes after a backup; updates that break the site are left out")
@SuppressWarnings("NullAway.Init")
final class UpdateCommand extends EnvCommand {
    @Option(names = "--all", description = "Update WordPress, and every plugin and theme")
    private boolean all;

    @Option(names = "--core", description = "Update WordPress to its latest version")
    private boolean core;

    @Option(names = "--core-version", paramLabel = "VERSION", description = "Update WordPress to this version")
    private @Nullable String coreVersion;

    @Option(names = "--plugin", paramLabel = "NAME", split = ",", description = "Update this plugin; repeatable")
    private List<String> plugins = List.of();

    @Option(names = "--theme", paramLabel = "NAME", split = ",", description = "Update this theme; repeatable")
    private List<String> themes = List.of();

    @Mixin
    private JobWait wait;

    @Override
    protected int run(Session session) {
        if (!all && !core && coreVersion == null && plugins.isEmpty() && themes.isEmpty()) {
            throw usage("select what to update with --all, --core, --core-version, --plugin or --theme");
        }
        SiteEnvRef env = env(session);
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("all", all);
        body.put("core", core);
        Optional.ofNullable(coreVersion).ifPresent(version -> body.put("core_version", version));
        body.put("plugins", plugins);
        body.put("themes", themes);
        String activity = "updating " + env.label();
        Doc response = session.change("POST", env.path() + "/update", body, activity);
        return wait.finish(
                session,
                response,
                activity,
                job -> JobWait.receipt(
                                session,
                                JobWait.withResource(response, job),
                                sentence(env, job.get("result")),
                                releases(env))
                        .withWarnings(warnings(job.get("result"))));
    }

    private static String sentence(SiteEnvRef env, Doc result) {
        List<String> updated = result.list("updated").stream()
                .map(update -> update.str("name") + " to " + update.str("new_version"))
                .toList();
        return updated.isEmpty()
                ? "found nothing to update on " + env.label()
                : "updated " + env.label() + ": " + String.join(", ", updated);
    }

    private static List<String> warnings(Doc result) {
        Stream<String> reverted = result.list("reverted").stream().map(omitted -> {
            Doc update = omitted.get("update");
            return "reverted %s %s to %s, because %s breaks the site: %s"
                    .formatted(
                            update.str("kind"),
                            update.str("name"),
                            update.str("version"),
                            update.str("new_version"),
                            omitted.str("reason"));
        });
        return Stream.concat(
                        reverted, result.list("skipped").stream().map(omitted -> "skipped " + omitted.str("reason")))
                .toList();
    }

    @Command(name = "updates", description = "List the available updates of WordPress, plugins and themes")
    static final class Available extends EnvCommand {
        @Override
        protected int run(Session session) {
            SiteEnvRef env = env(session);
            List<Doc> updates = session.api()
                    .get(env.path() + "/updates", "checking " + env.label() + " for updates")
                    .list("items");
            session.printList("update", updates, () -> {
                Table table = new Table("KIND", "NAME", "INSTALLED", "AVAILABLE");
                updates.forEach(update -> table.row(
                        update.str("kind"), update.str("name"), update.str("version"), update.str("new_version")));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }
}
