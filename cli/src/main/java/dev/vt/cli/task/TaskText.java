package dev.vt.cli.task;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Formats tasks and schedules as text. */
public final class TaskText {
    private static final int MAX_COMMAND = 50;

    private TaskText() {}

    /** @param timezone empty from an older server */
    record Cron(String processType, String schedule, String timezone) {}

    /** Reads the schedules if a process has one; servers without tasks have no such endpoint. */
    public static List<Doc> schedules(Session session, List<Doc> processes) {
        return processes.stream().anyMatch(process -> !process.str("schedule").isEmpty())
                ? readSchedules(session)
                : List.of();
    }

    static List<Doc> readSchedules(Session session) {
        return session.api().list(session.target().envPath() + "/schedules", "reading schedules");
    }

    /** Prints a blank line and a table, or nothing if there is no schedule. */
    public static void printSchedules(Session session, List<Doc> schedules) {
        if (schedules.isEmpty()) {
            return;
        }
        Table table = new Table("SCHEDULED", "CRON", "NEXT RUN", "LAST RUN", "RESULTS, NEWEST FIRST");
        for (Doc schedule : schedules) {
            Cron cron = schedule.as(Cron.class);
            List<Doc> runs = schedule.list("runs");
            table.row(
                    cron.processType(),
                    cron.schedule() + " " + (cron.timezone().isEmpty() ? "UTC" : cron.timezone()),
                    Text.time(schedule.str("next_run_at")),
                    runs.isEmpty() ? "" : Text.time(runs.getFirst().str("created_at")),
                    runs.stream().map(TaskText::result).collect(Collectors.joining(", ")));
        }
        session.out().println();
        table.print(session.out(), session.width());
    }

    static void printTasks(Session session, List<Doc> tasks) {
        Table table = new Table("ID", "KIND", "PROCESS", "STATUS", "CREATED", "DURATION", "COMMAND");
        tasks.forEach(task -> table.row(
                task.str("id"),
                task.str("kind"),
                task.str("process_type"),
                result(task),
                Text.time(task.str("created_at")),
                duration(task),
                Text.cut(command(task), MAX_COMMAND)));
        table.print(session.out(), session.width());
    }

    /** For example {@code succeeded}, {@code failed (exit 3)} or {@code skipped (overlap)}. */
    private static String result(Doc task) {
        String status = task.str("status");
        String reason = task.str("reason_code");
        if (reason.isEmpty() || reason.equals(status)) {
            return status;
        }
        if (status.equals("running") && reason.matches("node_(suspect|offline|fenced|revoked)")) {
            return "unknown (" + reason + ")";
        }
        return status.equals("running")
                ? "stopping (" + reason + ")"
                : status + " (" + (reason.equals("exited") ? "exit " + task.str("exit_code") : reason) + ")";
    }

    /** Completes a sentence whose subject is a finished task. */
    static String ending(Doc task) {
        return switch (task.str("status")) {
            case "succeeded" -> "exited with code 0";
            case "skipped" -> "was skipped: " + Text.safe(task.str("detail"));
            default -> Text.safe(task.str("detail"));
        };
    }

    private static String command(Doc task) {
        return task.list("command").stream().map(word -> word.text().orElse("")).collect(Collectors.joining(" "));
    }

    private static String duration(Doc task) {
        if (task.str("started_at").isEmpty() || task.str("finished_at").isEmpty()) {
            return "";
        }
        return Duration.between(Instant.parse(task.str("started_at")), Instant.parse(task.str("finished_at")))
                        .toSeconds()
                + "s";
    }
}
