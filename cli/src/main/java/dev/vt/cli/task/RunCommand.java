package dev.vt.cli.task;

import dev.vt.cli.core.Durations;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code vt run}: runs a one-off command and exits with its exit code, or with 124 after a timeout, 125 if vt fails, or
 * 130 if it is cancelled.
 */
@Command(
        name = "run",
        description = "Run a one-off command in a new instance of the deployed release",
        modelTransformer = RunCommand.TimeoutHelp.class)
@SuppressWarnings("NullAway.Init")
final class RunCommand extends VtCommand {
    /** The same exit code as {@code timeout(1)}. */
    private static final int TIMED_OUT = 124;

    private static final int INTERRUPTED = 130;
    private static final int BROKEN_PIPE = 141;

    @Parameters(
            paramLabel = "CMD",
            arity = "0..*",
            description =
                    "Command to run, after --; it replaces the image's CMD. Omit it to run a scheduled process now")
    private List<String> command = List.of();

    @Option(
            names = "--process",
            paramLabel = "TYPE",
            description = "Process type whose variables, user and resources apply (default: web, or the first)")
    private @Nullable String process;

    @Option(names = "--detach", description = "Print the task ID and return without waiting")
    private boolean detach;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Reason for running the command; required in protected environments")
    private @Nullable String reason;

    @Mixin
    private RedactionCheck redaction;

    /**
     * Replaces the help text of the global {@code --timeout} flag, which limits the task's run time in this command.
     */
    static final class TimeoutHelp implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec spec) {
            OptionSpec global = spec.findOption("--timeout");
            spec.remove(global);
            return spec.addOption(global.toBuilder()
                    .description("Stop the task after this long, at most 24h (default: 1h)")
                    .build());
        }
    }

    @Override
    protected int run(Session session) {
        if (command.isEmpty() && process == null) {
            throw usage("specify the command after --, for example: vt run -- ls -l");
        }
        Map<String, Object> body = body();
        try {
            return runTask(session, body);
        } catch (CliException e) {
            boolean local =
                    e.error().exitCode() == CliError.INVALID_USAGE && e.error().requestId() == null;
            throw detach || local || e.error().exitCode() == INTERRUPTED
                    ? e
                    : new CliException(e.error().asExecFailure());
        }
    }

    private Map<String, Object> body() {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("command", command);
        if (process != null) {
            body.put("process_type", process);
        }
        String timeout = globals.timeout;
        if (timeout != null) {
            Duration limit = Durations.parse("--timeout", timeout);
            if (limit.isZero() || limit.compareTo(Duration.ofHours(24)) > 0) {
                throw usage("--timeout must be between 1s and 24h");
            }
            body.put("timeout_seconds", limit.toSeconds());
            globals.timeout = null;
        }
        if (reason != null) {
            body.put("reason", reason);
        }
        return body;
    }

    private int runTask(Session session, Map<String, Object> body) {
        String path = session.target().envPath() + "/tasks";
        String label = session.target().label();
        Doc response = create(session, path, body);
        String id = response.str("receipt.ids.task");
        if (detach) {
            new Receipt("started task " + id, label, response, session.idempotencyKey(), TaskCommands.next(id))
                    .print(session);
            return 0;
        }
        TaskOutput output = new TaskOutput(session, id, session.out(), globals.isJson());
        output.notice("task " + id);
        response.at("receipt.changes").items().stream()
                .map(change -> change.str("summary"))
                .filter(summary -> summary.startsWith("created, but "))
                .forEach(summary -> output.notice("warning: the task was " + summary));
        Optional<TaskOutput.Result> result = output.copy(true, Instant.MAX);
        if (result.isPresent()) {
            return exitCode(session, output, result.get());
        }
        String cancel = session.target().orgPath() + "/tasks/" + id + "/cancel";
        session.apiIgnoringInterrupts()
                .mutate("POST", cancel, Map.of(), session.idempotencyKey("cancel"), "cancelling task " + id);
        output.notice("cancelled task " + id);
        return session.shell().interrupts().raised() ? INTERRUPTED : BROKEN_PIPE;
    }

    /** Creates the task. After Ctrl-C it may already exist, so the request is repeated to get its ID and cancel it. */
    private static Doc create(Session session, String path, Map<String, Object> body) {
        try {
            return session.change("POST", path, body, "starting a task");
        } catch (CliException e) {
            if (!session.shell().interrupts().raised()) {
                throw e;
            }
            return session.apiIgnoringInterrupts()
                    .mutate("POST", path, body, session.idempotencyKey(), "starting a task");
        }
    }

    private int exitCode(Session session, TaskOutput output, TaskOutput.Result result) {
        Doc task = result.task();
        if (task.str("status").equals("succeeded")) {
            redaction.requireExact(session, result);
            if (!result.complete()) {
                output.notice("-- for exact output, use: " + RedactionCheck.EXACT_WAY);
            }
            return result.complete() ? 0 : CliError.EXEC_FAILED;
        }
        output.notice("task " + task.str("id") + " " + TaskText.ending(task));
        int code = (int) task.number("exit_code");
        return switch (task.str("reason_code")) {
            case "timeout" -> TIMED_OUT;
            case "cancelled" -> INTERRUPTED;
            default -> code == 0 ? CliError.EXEC_FAILED : code;
        };
    }
}
