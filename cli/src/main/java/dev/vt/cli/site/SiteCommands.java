package dev.vt.cli.site;

import dev.vt.cli.core.OwnAccess;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.site.host.SiteHostCli;
import dev.vt.cli.site.job.JobWait;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code vt sites} that concern a whole site. */
final class SiteCommands {
    private SiteCommands() {}

    @Command(name = "create", description = "Create a site with a new WordPress installation")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the site")
        private String name;

        @Option(names = "--host", paramLabel = "HOST", description = "Site host (default: the org's only host)")
        private @Nullable String host;

        @Option(
                names = "--domain",
                paramLabel = "DOMAIN",
                description = "Primary domain; required if the org has no preview domain")
        private @Nullable String domain;

        @Option(names = "--title", paramLabel = "TEXT", description = "Title of the site (default: its name)")
        private @Nullable String title;

        @Option(
                names = "--admin-user",
                paramLabel = "NAME",
                description = "User name of the WordPress administrator (default: admin)")
        private @Nullable String adminUser;

        @Option(
                names = "--admin-email",
                paramLabel = "ADDRESS",
                description = "E-mail address of the administrator (default: yours)")
        private @Nullable String adminEmail;

        @Option(
                names = "--wordpress-version",
                paramLabel = "VERSION",
                description = "Version to install (default: the latest)")
        private @Nullable String version;

        @Option(names = "--php-version", paramLabel = "VERSION", description = "PHP version (default: the host's)")
        private @Nullable String phpVersion;

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            Body body = new Body()
                    .put("name", name)
                    .put(
                            "host_id",
                            host == null
                                    ? null
                                    : DescribeCommand.find(session, SiteHostCli.SITE_HOST, host)
                                            .str("id"))
                    .put("domain", domain)
                    .put("title", title)
                    .put("admin_user", adminUser)
                    .put("admin_email", adminEmail)
                    .put("wordpress_version", version)
                    .put("php_version", phpVersion);
            String activity = "creating site " + name;
            Doc response = session.change("POST", session.target().orgPath() + "/sites", body.fields(), activity);
            return wait.finish(session, response, activity, job -> {
                Doc site = DescribeCommand.find(session, SiteCli.SITE, job.str("site_id"));
                String url = SiteEnvRef.resolve(session, job.str("site_env_id"))
                        .env()
                        .str("url");
                return JobWait.receipt(
                                session,
                                JobWait.withResource(response, site),
                                "created site " + name,
                                new Receipt.Next("login", "vt sites login " + name))
                        .withUrls(List.of(new Receipt.Url(url, "")));
            });
        }
    }

    @Command(name = "list", description = "List sites")
    static final class ListSites extends VtCommand {
        private record Listed(
                String id,
                String name,
                String state,
                String hostId,
                String productionEnvId,
                UptimeCommands.Uptime uptime) {}

        @Override
        protected int run(Session session) {
            String org = session.target().orgPath();
            List<Doc> sites = session.api().list(org + "/sites", "listing sites").stream()
                    .sorted(Comparator.comparing(site -> site.str("name")))
                    .toList();
            session.printList("site", UptimeCommands.withUptime(session, sites), Listed.class, listed -> {
                Map<String, String> hosts = OwnAccess.ifVisible(() -> fieldById(session, org + "/site-hosts", "name"))
                        .orElse(Map.of());
                Map<String, String> urls = fieldById(session, org + "/site-envs?kind=production", "url");
                Table table = new Table("ID", "NAME", "STATE", "HOST", "UPTIME", "URL");
                listed.forEach(site -> table.row(
                        site.id(),
                        site.name(),
                        site.state(),
                        hosts.getOrDefault(site.hostId(), ""),
                        site.uptime().status(),
                        urls.getOrDefault(site.productionEnvId(), "")));
                table.print(session.out(), session.width());
            });
            return 0;
        }

        private static Map<String, String> fieldById(Session session, String collection, String field) {
            return session.api().list(collection, "listing sites").stream()
                    .collect(Collectors.toMap(item -> item.str("id"), item -> item.str(field)));
        }
    }

    @Command(name = "describe", description = "Show the state, URL and settings of a site or one of its environments")
    @SuppressWarnings("NullAway.Init")
    static final class Describe extends VtCommand {
        @Parameters(paramLabel = SiteEnvRef.LABEL, description = SiteEnvRef.DESCRIPTION)
        private String name;

        @Override
        protected int run(Session session) {
            Doc env =
                    PhpVersion.addTo(session, SiteEnvRef.resolve(session, name).env());
            return DescribeCommand.describe(
                    session,
                    SiteCli.SITE_ENV,
                    UptimeCommands.withUptime(session, List.of(env)).getFirst(),
                    0);
        }
    }

    @Command(
            name = "reset",
            description =
                    "Make a failed environment active if its release is intact and healthy, or repeat its failed creation")
    @SuppressWarnings("NullAway.Init")
    static final class Reset extends VtCommand {
        @Parameters(paramLabel = SiteEnvRef.LABEL, description = SiteEnvRef.DESCRIPTION)
        private String name;

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            SiteEnvRef env = SiteEnvRef.resolve(session, name);
            String activity = "resetting " + env.label();
            Doc response = session.change("POST", env.path() + "/reset", Map.of(), activity);
            return wait.finish(
                    session,
                    response,
                    activity,
                    "reset " + env.label(),
                    new Receipt.Next("describe", "vt sites describe " + env.label()));
        }
    }

    @Command(name = "delete", description = "Delete a site with all its environments, after a final backup")
    @SuppressWarnings("NullAway.Init")
    static final class Delete extends VtCommand {
        @Parameters(paramLabel = "SITE", description = "Name or ID of the site")
        private String name;

        @Mixin
        private DeleteOptions options;

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            if (name.contains("/")) {
                throw new CliException(CliError.usage(
                        "invalid_argument",
                        "this command deletes a whole site, not one environment",
                        "vt sites envs delete " + name));
            }
            List<Doc> envs = SiteEnvRef.ofSite(session, name);
            String site = envs.getFirst().str("site_name");
            String names = envs.stream().map(env -> env.str("name")).collect(Collectors.joining(", "));
            Confirm.byTyping(session, site, "delete site " + site + " with the files and databases of " + names);
            String activity = "deleting site " + site;
            Doc response = session.change(
                    "DELETE",
                    options.path(session.target().orgPath() + "/sites/"
                            + envs.getFirst().str("site_id")),
                    null,
                    activity);
            return wait.finish(
                    session, response, activity, "deleted site " + site, new Receipt.Next("list", "vt sites list"));
        }
    }
}
