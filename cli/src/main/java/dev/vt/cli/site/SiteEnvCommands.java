package dev.vt.cli.site;

import static java.util.Objects.requireNonNullElse;

import dev.vt.cli.core.Durations;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.site.job.JobWait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code vt sites envs}. */
final class SiteEnvCommands {
    private SiteEnvCommands() {}

    /** The API counts whole hours. Rounding up means that a clone never expires earlier than requested. */
    private static long hours(String lifetime) {
        return Math.ceilDiv(
                Durations.parse("--expires", lifetime).toMillis(),
                Duration.ofHours(1).toMillis());
    }

    @Command(name = "list", description = "List environments")
    static final class ListEnvs extends ListCommand {
        @Parameters(arity = "0..1", paramLabel = "SITE", description = "Only the environments of this site")
        private @Nullable String site;

        ListEnvs() {
            super(SiteCli.SITE_ENV);
        }

        @Override
        public Optional<String> summary() {
            return Optional.of("List environments");
        }

        @Override
        protected String collection(Session session) {
            return ApiClient.path(
                    super.collection(session),
                    "site_id",
                    site == null
                            ? ""
                            : DescribeCommand.find(session, SiteCli.SITE, site).str("id"));
        }
    }

    @Command(
            name = "create",
            description = "Copy an environment; the copy has basic auth, and no mail, cron or outbound HTTP")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "SITE/ENV", description = "The site and the name of the new environment")
        private String name;

        @Option(names = "--from", paramLabel = "ENV", description = "Environment to copy (default: production)")
        private @Nullable String from;

        @Option(
                names = "--kind",
                paramLabel = "KIND",
                description =
                        "staging, or clone for a copy that expires (default: clone with --expires, otherwise staging)")
        private @Nullable String kind;

        @Option(
                names = "--expires",
                paramLabel = "DURATION",
                description = "Delete the clone after this long, rounded up to whole hours (default: 7d)")
        private @Nullable String expires;

        @Option(
                names = "--domain",
                paramLabel = "DOMAIN",
                description = "Domain of the copy; required if the org has no preview domain")
        private @Nullable String domain;

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            String[] parts = name.split("/", 2);
            if (parts.length != 2) {
                throw new CliException(CliError.usage(
                        "invalid_argument",
                        "the new environment needs a name",
                        "vt sites envs create " + name + "/staging"));
            }
            Body body = new Body()
                    .put("name", parts[1])
                    .put("kind", requireNonNullElse(kind, expires == null ? "staging" : "clone"))
                    .put("domain", domain)
                    .put("expires_in_hours", expires == null ? null : hours(expires));
            SiteEnvRef production = SiteEnvRef.resolve(session, parts[0]);
            body.put(
                    "source_env_id",
                    from == null ? null : production.sibling(session, from).id());
            String activity = "creating " + name;
            Doc response = session.change(
                    "POST",
                    session.target().orgPath() + "/sites/" + production.env().str("site_id") + "/envs",
                    body.fields(),
                    activity);
            return wait.finish(session, response, activity, job -> {
                Doc env = SiteEnvRef.resolve(session, job.str("site_env_id")).env();
                return JobWait.receipt(
                                session,
                                JobWait.withResource(response, env),
                                "created " + name,
                                new Receipt.Next("credentials", "vt sites credentials " + name))
                        .withUrls(List.of(new Receipt.Url(env.str("url"), "")));
            });
        }
    }

    /** A command about an existing copy. */
    @SuppressWarnings("NullAway.Init")
    abstract static class OnCopy extends VtCommand {
        @Parameters(paramLabel = "SITE/ENV", description = "A staging environment or clone")
        private String name;

        SiteEnvRef copy(Session session) {
            SiteEnvRef env = SiteEnvRef.resolve(session, name);
            if (env.isProduction()) {
                throw new CliException(CliError.usage(
                        "invalid_argument",
                        name + " is production; name a staging environment or clone as SITE/ENV",
                        "vt sites envs list " + env.site()));
            }
            return env;
        }
    }

    @Command(
            name = "refresh",
            description = "Replace the files and database of a staging environment or clone with a new copy")
    @SuppressWarnings("NullAway.Init")
    static final class Refresh extends OnCopy {
        @Option(
                names = "--from",
                paramLabel = "ENV",
                description = "Environment to copy (default: the original source)")
        private @Nullable String from;

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            SiteEnvRef env = copy(session);
            Body body = new Body()
                    .put(
                            "source_env_id",
                            from == null ? null : env.sibling(session, from).id());
            Confirm.byTyping(session, env.label(), "replace the files and database of " + env.label());
            String activity = "refreshing " + env.label();
            Doc response = session.change("POST", env.path() + "/refresh", body.fields(), activity);
            return wait.finish(
                    session,
                    response,
                    activity,
                    "refreshed " + env.label(),
                    new Receipt.Next("describe", "vt sites describe " + env.label()));
        }
    }

    @Command(name = "extend", description = "Change when a clone is deleted")
    @SuppressWarnings("NullAway.Init")
    static final class Extend extends OnCopy {
        @Option(
                names = "--expires",
                required = true,
                paramLabel = "DURATION",
                description = "Time from now until the clone is deleted, rounded up to whole hours")
        private String expires;

        @Override
        protected int run(Session session) {
            Map<String, Long> body = Map.of("expires_in_hours", hours(expires));
            SiteEnvRef env = copy(session);
            Doc response = session.change("PUT", env.path() + "/expiry", body, "extending " + env.label());
            String sentence = "set " + env.label() + " to expire at "
                    + Text.time(response.get("resource").str("expires_at"));
            JobWait.receipt(session, response, sentence, new Receipt.Next("list", "vt sites envs list " + env.site()))
                    .print(session);
            return 0;
        }
    }

    @Command(name = "delete", description = "Delete a staging environment or clone, after a final backup")
    @SuppressWarnings("NullAway.Init")
    static final class Delete extends OnCopy {
        @Mixin
        private DeleteOptions options;

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            SiteEnvRef env = copy(session);
            Confirm.byTyping(session, env.label(), "delete " + env.label() + " with its files and database");
            String activity = "deleting " + env.label();
            Doc response = session.change("DELETE", options.path(env.path()), null, activity);
            return wait.finish(
                    session,
                    response,
                    activity,
                    "deleted " + env.label(),
                    new Receipt.Next("list", "vt sites envs list " + env.site()));
        }
    }
}
