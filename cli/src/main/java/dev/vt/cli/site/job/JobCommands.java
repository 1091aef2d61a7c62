package dev.vt.cli.site.job;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ResourceType.Column;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code vt sites jobs}. */
final class JobCommands {
    private JobCommands() {}

    @Command(name = "list", description = "List the newest jobs")
    static final class ListJobs extends VtCommand {
        private static final List<String> STATUSES = List.of("queued", "running", "succeeded", "failed", "cancelled");

        @Option(
                names = "--status",
                paramLabel = "STATUS",
                description = "Only queued, running, succeeded, failed or cancelled jobs; repeatable")
        private List<String> statuses = List.of();

        @Option(names = "--type", paramLabel = "TYPE", description = "Only jobs of this type, such as env_deploy")
        private String type = "";

        @Option(names = "--site", paramLabel = "SITE", description = "Only the jobs of this site")
        private @Nullable String site;

        @Option(names = "--host", paramLabel = "HOST", description = "Only the jobs on this host")
        private @Nullable String host;

        @Option(names = "--limit", paramLabel = "N", description = "Maximum number of jobs (default: 50)")
        private int limit = 50;

        @Override
        protected int run(Session session) {
            if (!STATUSES.containsAll(statuses)) {
                throw usage("--status must be one of " + String.join(", ", STATUSES));
            }
            String org = session.target().orgPath();
            String siteId = site == null
                    ? ""
                    : Target.lookUp(session.api(), "site", site, org + "/sites").str("id");
            String hostId = host == null
                    ? ""
                    : Target.lookUp(session.api(), "site-host", host, org + "/site-hosts")
                            .str("id");
            String path = ApiClient.path(
                    org + "/jobs",
                    "order",
                    "desc",
                    "limit",
                    String.valueOf(limit),
                    "type",
                    type,
                    "site_id",
                    siteId,
                    "host_id",
                    hostId);
            for (String status : statuses) {
                path = ApiClient.path(path, "status", status);
            }
            List<Doc> jobs = session.api().get(path, "listing jobs").list("items");
            session.printList("job", jobs, () -> {
                Table table = new Table(
                        JobCli.JOB.columns().stream().map(Column::heading).toList());
                jobs.forEach(job -> table.row(JobCli.JOB.columns().stream()
                        .map(column -> column.cell().apply(job))
                        .toList()));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(name = "describe", description = "Show a job with its error and the timeline of its tasks")
    @SuppressWarnings("NullAway.Init")
    static final class Describe extends VtCommand {
        @Parameters(paramLabel = "JOB", description = "Job ID")
        private String id;

        @Override
        protected int run(Session session) {
            String path = JobCli.path(session, id);
            DescribeCommand.describe(session, JobCli.JOB, id, 0);
            if (session.globals().isJson() || session.globals().isIds()) {
                return 0;
            }
            List<Doc> tasks = session.api()
                    .get(path + "/timeline", "reading the timeline of job " + id)
                    .list("tasks");
            if (!tasks.isEmpty()) {
                session.out().println("  timeline");
                Table table = new Table("ATTEMPT", "STARTED", "TOOK", "STATUS", "TASK");
                tasks.forEach(task -> table.row(
                        task.str("attempt"),
                        Text.time(task.str("started_at")),
                        took(task),
                        task.str("status"),
                        task.str("name")));
                table.print(session.out(), "    ", session.width());
            }
            return 0;
        }

        private static String took(Doc task) {
            return task.get("finished_at")
                    .text()
                    .map(end -> Duration.between(Instant.parse(task.str("started_at")), Instant.parse(end)))
                    .map(took -> String.format(Locale.ROOT, "%.1fs", took.toMillis() / 1000.0))
                    .orElse("");
        }
    }

    @Command(name = "logs", description = "Print the log of a job")
    @SuppressWarnings("NullAway.Init")
    static final class Logs extends VtCommand {
        @Parameters(paramLabel = "JOB", description = "Job ID")
        private String id;

        @Option(
                names = {"-f", "--follow"},
                description = "Continue until the job has finished; the exit code reports the outcome")
        private boolean follow;

        @Override
        protected int run(Session session) {
            JobLog log = new JobLog(
                    session, id, session.globals().isJson() ? JobLog.json(session.out()) : JobLog.text(session.out()));
            if (follow) {
                log.follow(null);
                JobWait.requireSuccess(
                        session.api().get(JobCli.path(session, id), "reading job " + id), "running job " + id);
            } else {
                log.print();
            }
            return 0;
        }
    }

    @Command(name = "cancel", description = "Cancel a job; a running one first undoes its current step")
    @SuppressWarnings("NullAway.Init")
    static final class Cancel extends VtCommand {
        @Parameters(paramLabel = "JOB", description = "Job ID")
        private String id;

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            Doc response =
                    session.change("POST", JobCli.path(session, id) + "/cancel", Map.of(), "cancelling job " + id);
            Doc job = wait.isRequested() ? wait.follow(session, id) : response.get("resource");
            String status = job.str("status");
            if (status.equals("succeeded") || status.equals("failed")) {
                throw new CliException(CliError.of(
                        "conflict",
                        5,
                        "invalid_state",
                        "job " + id + " " + status + " before it could be cancelled",
                        "vt sites jobs describe " + id));
            }
            String sentence = (status.equals("cancelled") ? "cancelled job " : "started cancelling job ") + id;
            JobWait.receipt(session, JobWait.withResource(response, job), sentence, next(session, job))
                    .print(session);
            return 0;
        }

        private Receipt.Next next(Session session, Doc job) {
            String envId = job.str("site_env_id");
            boolean failed = job.str("status").equals("cancelled")
                    && !envId.isEmpty()
                    && session.api()
                            .get(session.target().orgPath() + "/site-envs/" + envId, "reading the environment")
                            .str("state")
                            .equals("failed");
            return failed
                    ? new Receipt.Next("reset", "vt sites reset " + job.str("target") + " --wait")
                    : new Receipt.Next("describe", "vt sites jobs describe " + id);
        }
    }
}
