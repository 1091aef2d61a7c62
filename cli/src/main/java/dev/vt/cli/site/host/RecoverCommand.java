package dev.vt.cli.site.host;

import static java.util.Objects.requireNonNullElse;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.job.JobWait;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "recover",
        description = "Restore every site of a lost host from its newest backups; exits with 9 if one is not recovered")
@SuppressWarnings("NullAway.Init")
final class RecoverCommand extends VtCommand {
    private static final String SCHEMA = "vt.site_host_recovery/v1";

    private record Plan(List<Source> environments) {}

    private record Source(
            String siteId,
            String target,
            String kind,
            @Nullable Instant databaseTakenAt,
            @Nullable Instant filesTakenAt,
            @Nullable String jobId) {
        boolean production() {
            return kind.equals("production");
        }
    }

    private record Queued(Job resource) {}

    private record Job(
            String id,
            String target,
            String status,
            @Nullable Instant createdAt,
            @Nullable Failure error,
            Result result) {}

    private record Failure(String message, @Nullable String fix) {}

    private record Result(String outcome, List<String> warnings) {}

    /** One row of the report. */
    private record Line(String target, String result, String jobId, List<String> notes) {
        boolean failed() {
            return result.equals("failed") || result.equals("cancelled");
        }
    }

    @Parameters(paramLabel = "HOST", description = "The lost host")
    private String name;

    @Option(
            names = "--to",
            paramLabel = "HOST",
            description =
                    "The host that takes the sites (default: the same one, after it was reinstalled and provisioned)")
    private @Nullable String to;

    @Option(names = "--dry-run", description = "Only show the backups that would be restored")
    private boolean dryRun;

    @Mixin
    private JobWait wait;

    @Override
    protected int run(Session session) {
        HostRef lost = HostRef.find(session, name);
        HostRef target = to == null ? lost : HostRef.find(session, to);
        Doc plan = session.api().get(lost.path(session) + "/recovery", "reading the backups of host " + lost.name());
        List<Source> sources = plan.as(Plan.class).environments();
        if (dryRun && session.globals().isJson()) {
            session.print("vt.site_host_recovery_plan/v1", "item", plan);
        } else if (sources.isEmpty()) {
            session.note("Host " + lost.name() + " has no sites.");
            report(session, List.of());
        } else if (dryRun) {
            describe(sources).print(session);
        } else {
            return recover(session, lost, target, sources);
        }
        return 0;
    }

    private int recover(Session session, HostRef lost, HostRef target, List<Source> sources) {
        if (!session.globals().isJson()) {
            describe(sources).print(session.err(), session.width());
        }
        session.note("What the sites have stored since these backups is not recovered.");
        Confirm.byTyping(session, lost.name(), "recover the sites of " + lost.name() + " on " + target.name());
        // The server decides by the recorded status, which may be minutes old.
        String checking = "checking host " + lost.name();
        session.api()
                .mutate("POST", lost.path(session) + "/check", Map.of(), session.idempotencyKey("check"), checking);
        List<Line> lines = new ArrayList<>();
        List<Job> jobs = new ArrayList<>();
        for (Source site : sources.stream().filter(Source::production).toList()) {
            if (site.databaseTakenAt() == null) {
                String note = "it has no backup of both its database and its files, and remains on host " + lost.name();
                lines.add(new Line(site.target(), "failed", "", List.of(note)));
            } else {
                jobs.addAll(queue(session, site, target));
            }
        }
        for (Job job : jobs) {
            if (wait.isRequested()) {
                session.note("Recovering " + job.target());
            }
            lines.add(line(wait.isRequested() ? wait.follow(session, job.id()).as(Job.class) : job));
        }
        report(session, lines);
        if (!jobs.isEmpty()) {
            session.note("Point the DNS records of the sites at " + target.address()
                    + ". vt then obtains their certificates. Deploy keys and the passwords of copies are new.");
        }
        return lines.stream().anyMatch(Line::failed) ? Outcome.FAILED.exitCode() : 0;
    }

    /** Returns the jobs of a site's recovery, which one request queued together, possibly in an earlier run of this command. */
    private static List<Job> queue(Session session, Source site, HostRef target) {
        String org = session.target().orgPath();
        String activity = "recovering " + site.target();
        Job first = site.jobId() != null
                ? session.api().get(org + "/jobs/" + site.jobId(), activity).as(Job.class)
                : session.api()
                        .mutate(
                                "POST",
                                org + "/sites/" + site.siteId() + "/recover",
                                Map.of("host_id", target.id()),
                                session.idempotencyKey(site.siteId()),
                                activity)
                        .as(Queued.class)
                        .resource();
        return session
                .api()
                .list(ApiClient.path(org + "/jobs", "site_id", site.siteId(), "type", "site_recover"), activity)
                .stream()
                .map(job -> job.as(Job.class))
                .filter(job -> Objects.equals(job.createdAt(), first.createdAt()))
                .toList();
    }

    private static Table describe(List<Source> sources) {
        Table table = new Table("ENVIRONMENT", "DATABASE", "FILES");
        for (Source source : sources) {
            if (source.databaseTakenAt() == null) {
                table.row(
                        source.target(),
                        "no backup",
                        source.production() ? "cannot be recovered" : "will be copied from its source");
            } else {
                table.row(
                        source.target(),
                        Text.time(source.databaseTakenAt().toString()),
                        Text.time(String.valueOf(source.filesTakenAt())));
            }
        }
        return table;
    }

    private static Line line(Job job) {
        if (job.status().equals("succeeded")) {
            return new Line(
                    job.target(), job.result().outcome(), job.id(), job.result().warnings());
        }
        Failure error = job.error();
        List<String> notes = error == null
                ? List.of()
                : List.of(error.message(), "fix: " + requireNonNullElse(error.fix(), "vt sites jobs logs " + job.id()));
        return new Line(job.target(), job.status(), job.id(), notes);
    }

    private static void report(Session session, List<Line> lines) {
        if (session.globals().isJson()) {
            session.print(
                    SCHEMA,
                    "items",
                    lines.stream()
                            .map(line -> new TreeMap<>(Map.of(
                                    "target",
                                    line.target(),
                                    "result",
                                    line.result(),
                                    "job_id",
                                    line.jobId(),
                                    "notes",
                                    line.notes())))
                            .toList());
        } else if (!lines.isEmpty()) {
            Table table = new Table("ENVIRONMENT", "RESULT", "JOB");
            lines.forEach(line -> table.row(line.target(), line.result(), line.jobId()));
            table.print(session.out(), session.width());
            lines.forEach(line ->
                    line.notes().forEach(note -> session.out().println(Text.safe(line.target() + ": " + note))));
        }
    }
}
