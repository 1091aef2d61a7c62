package dev.vt.cli.alert;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt alerts list} and {@code vt alerts describe}. */
final class AlertCommands {
    record Alert(
            String id,
            String state,
            String severity,
            String summary,
            List<Problem> problems,
            int omitted,
            String createdAt,
            String resolvedAt) {}

    record Problem(String severity, String code, String summary, String detail, String fix) {}

    private AlertCommands() {}

    @Command(name = "list", description = "List open alerts, newest first")
    @SuppressWarnings("NullAway.Init")
    static final class ListAlerts extends VtCommand {
        @Mixin
        private Audience audience;

        @Option(names = "--all", description = "Include resolved alerts")
        private boolean all;

        @Override
        protected int run(Session session) {
            String path = ApiClient.path(audience.path(session, "alerts"), "state", all ? "" : "open", "order", "desc");
            session.printList("alert", session.api().list(path, "listing alerts"), Alert.class, alerts -> {
                Table table = new Table("ID", "STATE", "SEVERITY", "OPENED", "SUMMARY");
                alerts.forEach(alert -> table.row(
                        alert.id(), alert.state(), alert.severity(), Text.time(alert.createdAt()), alert.summary()));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(name = "describe", description = "Show the problems of an alert, and who was notified")
    @SuppressWarnings("NullAway.Init")
    static final class Describe extends VtCommand {
        @Mixin
        private Audience audience;

        @Parameters(paramLabel = "ALERT", description = "Alert ID")
        private String id;

        @Override
        protected int run(Session session) {
            if (!Target.isId(id)) {
                throw usage("ALERT must be an ID from " + audience.command("vt alerts list"));
            }
            Doc alert = session.api().get(audience.path(session, "alerts") + "/" + id, "reading alert " + id);
            Notifications.read(session, audience, "alert_id", id)
                    .printWith(session, "vt.alert/v1", alert, () -> print(session.out(), alert.as(Alert.class)));
            return 0;
        }

        private static void print(PrintStream out, Alert alert) {
            boolean open = alert.resolvedAt().isEmpty();
            out.println("alert " + alert.id());
            out.println("  state: " + alert.state());
            out.println("  opened: " + Text.time(alert.createdAt()));
            if (!open) {
                out.println("  resolved: " + Text.time(alert.resolvedAt()));
            }
            out.println("  problems");
            for (Problem problem : alert.problems()) {
                out.println(Text.safe(
                        "    " + problem.severity() + ": " + problem.summary() + " (" + problem.code() + ")"));
                if (!problem.detail().isEmpty()) {
                    out.println("      cause: " + Text.safe(problem.detail()));
                }
                if (open && !problem.fix().isEmpty()) {
                    out.println("      fix: " + Text.safe(problem.fix()));
                }
            }
            if (alert.omitted() > 0) {
                out.println("    and " + alert.omitted() + " more");
            }
        }
    }
}
