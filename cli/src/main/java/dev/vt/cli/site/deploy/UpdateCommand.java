package dev.vt.cli.site.deploy;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import dev.vt.cli.site.updaterun.Runs;
import dev.vt.cli.site.updaterun.VersionTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt sites updates apply}. */
@Command(
        name = "update",
        description = "Update WordPress, plugins and themes after a backup; updates that break the site are left out")
@SuppressWarnings("NullAway.Init")
final class UpdateCommand extends VtCommand {
    @Parameters(paramLabel = SiteEnvRef.LABEL, arity = "0..*", description = "One environment, or several sites")
    private List<String> names = List.of();

    @Option(names = "--all-sites", description = "Update the production environment of every site")
    private boolean allSites;

    @Option(
            names = "--exclude",
            paramLabel = "SITE",
            split = ",",
            description = "With --all-sites, leave out this site; repeatable")
    private List<String> excluded = List.of();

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

    @Option(names = "--all-plugins", description = "Update every plugin")
    private boolean allPlugins;

    @Option(names = "--all-themes", description = "Update every theme")
    private boolean allThemes;

    @Mixin
    private JobWait wait;

    @Override
    protected int run(Session session) {
        if (!all
                && !core
                && !allPlugins
                && !allThemes
                && coreVersion == null
                && plugins.isEmpty()
                && themes.isEmpty()) {
            throw usage(
                    "select what to update with --all, --core, --core-version, --plugin, --theme, --all-plugins or --all-themes");
        }
        if (allSites != names.isEmpty()) {
            throw usage("either name the sites to update, or pass --all-sites");
        }
        if (!allSites && !excluded.isEmpty()) {
            throw usage("--exclude needs --all-sites");
        }
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("all", all);
        body.put("core", core);
        Optional.ofNullable(coreVersion).ifPresent(version -> body.put("core_version", version));
        body.put("plugins", plugins);
        body.put("themes", themes);
        // An earlier server refuses these fields.
        if (allPlugins || allThemes) {
            body.put("all_plugins", allPlugins);
            body.put("all_themes", allThemes);
        }
        return names.size() == 1 ? updateOne(session, body) : Runs.start(session, body, names, excluded, wait);
    }

    private int updateOne(Session session, Map<String, Object> body) {
        SiteEnvRef env = SiteEnvRef.resolve(session, names.getFirst());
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
                                EnvCommand.releases(env))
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

    @Command(
            name = "updates",
            description = "List the available updates of an environment, or the versions and updates of all sites")
    static final class Available extends VtCommand {
        private record Update(String kind, String name, String version, String newVersion) {}

        @Parameters(
                paramLabel = SiteEnvRef.LABEL,
                arity = "0..1",
                description = "The environment to check now (default: the stored results of all sites)")
        private @Nullable String name;

        @Option(names = "--refresh", description = "Check all sites first")
        private boolean refresh;

        @Option(names = "--plugin", paramLabel = "NAME", description = "List the sites that have this plugin")
        private @Nullable String plugin;

        @Option(names = "--theme", paramLabel = "NAME", description = "List the sites that have this theme")
        private @Nullable String theme;

        @Override
        protected int run(Session session) {
            if (plugin != null && theme != null) {
                throw usage("--plugin and --theme cannot be combined");
            }
            if (name != null) {
                if (refresh || plugin != null || theme != null) {
                    throw usage("--refresh, --plugin and --theme apply to the table of all sites; leave out " + name);
                }
                printUpdates(session, SiteEnvRef.resolve(session, name));
                return 0;
            }
            if (refresh) {
                VersionTable.refresh(session);
            }
            VersionTable.print(
                    session,
                    theme == null ? "plugin" : "theme",
                    theme == null ? Objects.requireNonNullElse(plugin, "") : theme);
            return 0;
        }

        private static void printUpdates(Session session, SiteEnvRef env) {
            List<Doc> items = session.api()
                    .get(env.path() + "/updates", "checking " + env.label() + " for updates")
                    .list("items");
            session.printList("update", items, Update.class, updates -> {
                Table table = new Table("KIND", "NAME", "INSTALLED", "AVAILABLE");
                updates.forEach(
                        update -> table.row(update.kind(), update.name(), update.version(), update.newVersion()));
                table.print(session.out(), session.width());
            });
        }
    }
}
