package dev.vt.cli.site.deploy;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands that list, check and roll back the releases of an environment. */
final class ReleaseCommands {
    private ReleaseCommands() {}

    @Command(
            name = "releases",
            description = "List the newest releases of an environment, with their health and rollbacks")
    static final class Releases extends EnvCommand {
        @Option(names = "--timeline", description = "List what happened to the releases, oldest first")
        private boolean timeline;

        @Option(names = "--limit", paramLabel = "N", description = "Maximum number of releases (default: 20)")
        private int limit = 20;

        @Override
        protected int run(Session session) {
            SiteEnvRef env = env(session);
            String path = ApiClient.path(env.path() + "/releases", "order", "desc", "limit", String.valueOf(limit));
            List<Doc> releases = session.api()
                    .get(path, "listing the releases of " + env.label())
                    .list("items");
            session.printList(
                    "site-release",
                    releases,
                    () -> (timeline ? timeline(releases) : table(env, releases)).print(session.out(), session.width()));
            return 0;
        }

        private static Table table(SiteEnvRef env, List<Doc> releases) {
            Table table = new Table("ID", "CREATED", "KIND", "STATUS", "HEALTH", "SOURCE");
            for (Doc release : releases) {
                String health = release.flag("healthy") ? "healthy" : "unhealthy";
                table.row(
                        release.str("id"),
                        Text.time(release.str("created_at")),
                        release.str("kind"),
                        status(env, release),
                        health,
                        release.get("source").str("description"));
            }
            return table;
        }

        private static String status(SiteEnvRef env, Doc release) {
            if (release.str("id").equals(env.env().str("current_release_id"))) {
                return "current";
            }
            String last = release.list("timeline").stream()
                    .map(entry -> entry.str("action"))
                    .filter(action -> !action.startsWith("found_"))
                    .reduce("", (earlier, later) -> later);
            if (last.startsWith("rejected")) {
                return "rejected";
            }
            if (last.startsWith("rolled_back")) {
                return "rolled back";
            }
            return release.flag("retained") ? "retained" : "pruned";
        }

        private static Table timeline(List<Doc> releases) {
            record Line(Doc release, Doc entry) {}
            Table table = new Table("TIME", "RELEASE", "EVENT", "JOB", "FINDINGS");
            releases.stream()
                    .flatMap(release -> release.list("timeline").stream().map(entry -> new Line(release, entry)))
                    .sorted(Comparator.comparing(
                            line -> Instant.parse(line.entry().str("at"))))
                    .forEach(line -> {
                        Doc entry = line.entry();
                        String findings =
                                entry.equals(line.release().list("timeline").getLast()) ? findings(line.release()) : "";
                        table.row(
                                Text.time(entry.str("at")),
                                line.release().str("id"),
                                entry.str("action").replace('_', ' '),
                                entry.str("job_id"),
                                findings);
                    });
            return table;
        }
    }

    @Command(
            name = "rollback",
            description = "Make an earlier release current; the database and uploads stay as they are")
    @SuppressWarnings("NullAway.Init")
    static final class Rollback extends EnvCommand {
        @Option(
                names = "--to",
                paramLabel = "RELEASE",
                description = "Release ID (default: the last healthy release before the current one)")
        private @Nullable String to;

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            SiteEnvRef env = env(session);
            String activity = "rolling back " + env.label();
            Doc response = session.change(
                    "POST", env.path() + "/rollback", to == null ? Map.of() : Map.of("release_id", to), activity);
            return wait.finish(session, response, activity, job -> {
                Doc health = job.at("result.health");
                String sentence = "rolled back " + env.label() + " to release " + health.str("release_id");
                return JobWait.receipt(session, JobWait.withResource(response, job), sentence, releases(env))
                        .withWarnings(
                                health.flag("healthy")
                                        ? List.of()
                                        : List.of("this release is not healthy either: " + findings(health)));
            });
        }
    }

    @Command(
            name = "health",
            description = "Check an environment and wait for the result; the exit code reports whether it is healthy")
    static final class Health extends EnvCommand {
        @Override
        protected int run(Session session) {
            SiteEnvRef env = env(session);
            String activity = "checking " + env.label();
            Doc response = session.change("POST", env.path() + "/health-check", Map.of(), activity);
            Doc job = new JobWait().await(session, response.at("receipt.wait").str("id"), activity);
            Doc health = job.at("result.health");
            if (!health.flag("healthy")) {
                String message = env.label() + " is not healthy: " + findings(health);
                throw new CliException(CliError.of(
                                "failed",
                                Outcome.FAILED.exitCode(),
                                "site_unhealthy",
                                message,
                                "vt sites rollback " + env.label() + " --wait")
                        .during(activity)
                        .withDetails(job));
            }
            JobWait.receipt(
                            session,
                            JobWait.withResource(response, job),
                            "checked " + env.label() + ": release " + health.str("release_id") + " is healthy")
                    .withOutcome(Outcome.SUCCEEDED, List.of())
                    .print(session);
            return 0;
        }
    }
}
