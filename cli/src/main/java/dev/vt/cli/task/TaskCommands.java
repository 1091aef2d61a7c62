package dev.vt.cli.task;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.kernel.Ids;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt tasks}: lists tasks, prints their output and cancels them. */
final class TaskCommands {
    private TaskCommands() {}

    static List<Receipt.Next> next(String id) {
        return List.of(
                new Receipt.Next("logs", "vt tasks logs " + id + " --follow"),
                new Receipt.Next("describe", "vt tasks describe " + id));
    }

    private static String requireId(String text) {
        if (!Ids.isValid("task", text)) {
            throw new CliException(
                    CliError.usage("invalid_argument", "'" + text + "' is not a task ID", "vt tasks list"));
        }
        return text;
    }

    @Command(name = "list", description = "List unfinished and recent tasks, and the next run of each schedule")
    static final class ListTasks extends VtCommand {
        private static final List<String> STATUSES =
                List.of("pending", "running", "succeeded", "failed", "cancelled", "skipped");

        @Option(names = "--process", paramLabel = "TYPE", description = "Only this process type")
        private String process = "";

        @Option(
                names = "--status",
                paramLabel = "STATUS",
                description = "Only this status: pending, running, succeeded, failed, cancelled or skipped; repeatable")
        private List<String> statuses = List.of();

        @Override
        protected int run(Session session) {
            if (!STATUSES.containsAll(statuses)) {
                throw usage("--status must be one of " + String.join(", ", STATUSES));
            }
            List<Doc> tasks = session.api().list(session.target().envPath() + "/tasks", "listing tasks").stream()
                    .filter(this::isOfProcess)
                    .filter(task -> statuses.isEmpty() || statuses.contains(task.str("status")))
                    .toList();
            List<Doc> schedules = TaskText.readSchedules(session).stream()
                    .filter(this::isOfProcess)
                    .toList();
            if (globals.isJson()) {
                session.out()
                        .print(JsonWriter.document(
                                Map.of("schema", "vt.task/v1", "items", tasks, "schedules", schedules)));
                return 0;
            }
            session.printList("task", tasks, () -> {
                TaskText.printTasks(session, tasks);
                TaskText.printSchedules(session, schedules);
            });
            return 0;
        }

        private boolean isOfProcess(Doc item) {
            return process.isEmpty() || process.equals(item.str("process_type"));
        }
    }

    @Command(name = "logs", description = "Print a task's standard output and standard error from the start")
    @SuppressWarnings("NullAway.Init")
    static final class Logs extends VtCommand {
        @Parameters(paramLabel = "TASK", description = "Task ID; see vt tasks list")
        private String id;

        @Option(
                names = {"-f", "--follow"},
                description = "Follow the output until the task finishes; Ctrl-C does not cancel the task")
        private boolean follow;

        @Mixin
        private RedactionCheck redaction;

        @Override
        protected int run(Session session) {
            DescribeCommand.requireInTarget(session, TaskCli.TASK, requireId(id));
            return new TaskOutput(session, requireId(id), session.out(), globals.isJson())
                    .copy(follow, Instant.MAX)
                    .map(result -> {
                        redaction.requireExact(session, result);
                        return result.complete() ? 0 : 1;
                    })
                    .orElse(0);
        }
    }

    @Command(name = "cancel", description = "Stop a task with its stop signal, and kill it after the grace period")
    @SuppressWarnings("NullAway.Init")
    static final class Cancel extends VtCommand {
        @Parameters(paramLabel = "TASK", description = "Task ID; see vt tasks list")
        private String id;

        @Override
        protected int run(Session session) {
            DescribeCommand.requireInTarget(session, TaskCli.TASK, requireId(id));
            String path = session.target().orgPath() + "/tasks/" + requireId(id) + "/cancel";
            Doc response = session.change("POST", path, Map.of(), "cancelling task " + id);
            String status = response.str("resource.status");
            String sentence = switch (status) {
                case "running" -> "task " + id + " is stopping";
                case "cancelled" -> "cancelled task " + id;
                default -> "task " + id + " had already finished: " + status;
            };
            new Receipt(sentence, session.target().label(), response, session.idempotencyKey(), next(id))
                    .print(session);
            return 0;
        }
    }
}
