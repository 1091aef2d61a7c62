package dev.vt.cli.site.updaterun;

import dev.vt.cli.command.CommandSet;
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
import dev.vt.cli.site.job.JobWait;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code vt sites updates runs}. */
public final class RunCommands {
    private record Listed(String id) {}

    private static final String RUN = "ID of the run, or latest";
    private static final int MAX_LISTED = 20;

    private RunCommands() {}

    public static void register(CommandSet runs) {
        runs.add("list", ListRuns::new);
        runs.add("describe", Describe::new)
                .example("Show the report of the latest run", "vt sites updates runs describe latest");
        runs.add("cancel", Cancel::new);
    }

    private static String resolve(Session session, String name) {
        if (Target.isId(name)) {
            return name;
        }
        if (!name.equals("latest")) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "'" + name + "' is neither the ID of a run nor latest",
                    "vt sites updates runs list"));
        }
        return newest(session, 1).stream()
                .findFirst()
                .map(run -> run.as(Listed.class).id())
                .orElseThrow(() -> new CliException(CliError.of(
                        "not_found",
                        4,
                        "not_found",
                        "this org has no update run",
                        "vt sites updates apply --all-sites --all --wait")));
    }

    private static List<Doc> newest(Session session, int limit) {
        return session.api()
                .get(
                        ApiClient.path(Runs.collection(session), "order", "desc", "limit", String.valueOf(limit)),
                        "listing update runs")
                .list("items");
    }

    @Command(name = "list", description = "List the latest update runs")
    static final class ListRuns extends VtCommand {
        @Option(
                names = "--limit",
                paramLabel = "N",
                description = "Number of runs to show (default: " + MAX_LISTED + ")")
        private int limit = MAX_LISTED;

        @Override
        protected int run(Session session) {
            session.printList("site_update_run", newest(session, limit), RunReport.class, runs -> {
                Table table = new Table("ID", "STARTED", "BY", "STATUS", "RESULT");
                runs.forEach(run -> table.row(
                        run.id(),
                        Text.time(run.createdAt()),
                        run.scheduled() ? "schedule" : "request",
                        run.status(),
                        run.summary()));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(name = "describe", description = "Show the report of an update run")
    @SuppressWarnings("NullAway.Init")
    static final class Describe extends VtCommand {
        @Parameters(paramLabel = "RUN", description = RUN)
        private String name;

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            String id = resolve(session, name);
            Doc run = wait.isRequested() ? Runs.follow(session, id, wait.limit()) : Runs.get(session, id);
            RunReport report = run.as(RunReport.class);
            if (session.globals().isJson()) {
                session.print("vt.site_update_run/v1", "item", run);
            } else if (session.globals().isIds()) {
                session.out().println(id);
            } else {
                report.print(session);
                session.out().println();
                session.out().println(Text.safe(report.status() + ", " + report.summary()));
                session.out()
                        .println("started at " + Text.time(report.createdAt())
                                + (report.scheduled() ? " by the schedule" : "")
                                + (report.finished()
                                        ? "; this report is retained until " + Text.time(report.expiresAt())
                                        : ""));
            }
            return wait.isRequested() ? report.outcome().exitCode() : 0;
        }
    }

    @Command(name = "cancel", description = "Start no further updates of a run; those that have started are completed")
    @SuppressWarnings("NullAway.Init")
    static final class Cancel extends VtCommand {
        @Parameters(paramLabel = "RUN", description = RUN)
        private String name;

        @Override
        protected int run(Session session) {
            String id = resolve(session, name);
            Doc response = session.change(
                    "POST", Runs.collection(session) + "/" + id + "/cancel", Map.of(), "cancelling update run " + id);
            JobWait.receipt(
                            session,
                            response,
                            "cancelled the run; the updates that have started are completed",
                            new Receipt.Next("follow", "vt sites updates runs describe " + id + " --wait"))
                    .print(session);
            return 0;
        }
    }
}
