package dev.vt.cli.task;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.output.Text;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Copies the output of a task to local streams as the node stored it, and resumes after a lost connection. Used by one thread. */
final class TaskOutput {
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_OUTAGE = Duration.ofMinutes(5);
    private static final Pattern REDACTION = Pattern.compile("\\[redacted:([\\w.-]{1,128})]");

    /** Starts the line with which the node ends the log of a command that exited. */
    private static final String LAST_LINE = "exited (";

    /**
     * The finished task.
     *
     * @param complete false if output is missing; a warning has been printed
     * @param redacted the first secret that was redacted from standard output, if any
     */
    record Result(Doc task, boolean complete, @Nullable String redacted) {}

    private final Session session;
    private final String taskId;
    private final PrintStream stdout;
    private final boolean json;
    private String cursor = "";
    private String lastNotice = "";
    private boolean complete = true;
    private boolean stderrMidLine;
    private boolean reachedEnd;
    private @Nullable String redacted;
    private Instant lastReceived;
    private @Nullable Result result;

    /**
     * @param stdout receives the task's standard output; its standard error goes to the session's
     * @param json print the objects of the stream to {@code stdout} instead, one per line
     */
    TaskOutput(Session session, String taskId, PrintStream stdout, boolean json) {
        this.session = session;
        this.taskId = taskId;
        this.stdout = stdout;
        this.json = json;
        this.lastReceived = now();
    }

    /**
     * @param follow continue until the task has finished
     * @return empty after Ctrl-C, at the deadline, or when {@code stdout} was closed
     */
    Optional<Result> copy(boolean follow, Instant deadline) {
        while (true) {
            String path = ApiClient.path(
                    session.target().orgPath() + "/tasks/" + taskId + "/output/stream",
                    "follow",
                    Boolean.toString(follow),
                    "cursor",
                    cursor);
            try {
                session.api().stream(path, "reading the output of " + taskId, object -> {
                    accept(object);
                    return result == null && !isAbandoned(deadline);
                });
            } catch (IOException lost) {
                // The next connection resumes at the cursor.
            } catch (CliException e) {
                if (!e.error().retryable() && !isAbandoned(deadline)) {
                    throw e;
                }
            }
            if (result != null || isAbandoned(deadline) || !session.pause(RETRY_PAUSE)) {
                return Optional.ofNullable(result);
            }
            if (lastReceived.plus(MAX_OUTAGE).isBefore(now())) {
                throw new CliException(CliError.of(
                        "transient",
                        6,
                        "network",
                        "no server has answered for five minutes; the task may still be running",
                        "vt tasks logs " + taskId + " --follow"));
            }
        }
    }

    /** Prints a message from vt to standard error, never in the middle of a line of the task's output. */
    void notice(String text) {
        if (!json) {
            session.err().println((stderrMidLine ? "\n" : "") + text);
            stderrMidLine = false;
        }
    }

    private boolean isAbandoned(Instant deadline) {
        return session.shell().interrupts().raised() || stdout.checkError() || !now().isBefore(deadline);
    }

    private void accept(Doc object) {
        lastReceived = now();
        String type = object.str("type");
        if (cursor.isEmpty() && object.number("seq") > 1) {
            incomplete("the start of the output is no longer stored on the node");
        }
        if (!object.str("cursor").isEmpty()) {
            cursor = object.str("cursor");
        }
        if (json && !type.equals("head")) {
            stdout.println(JsonWriter.line(object));
        }
        switch (type) {
            case "log" -> write(object);
            case "gap" -> incomplete(object.str("count") + " lines were dropped (" + object.str("reason") + ")");
            case "task" -> showWaiting(object.get("task"));
            case "done" -> {
                if (!object.flag("complete")) {
                    incomplete("node " + session.labels().of(object.str("task.node_id"))
                            + " is unreachable, so output may be missing");
                } else if (!reachedEnd && object.str("task.status").equals("succeeded")) {
                    incomplete("the end of the output has expired, or the node could not store it");
                }
                result = new Result(object.get("task"), complete, redacted);
            }
            default -> {}
        }
    }

    private void write(Doc record) {
        String stream = record.str("stream");
        reachedEnd |= stream.equals("system") && record.str("line").startsWith(LAST_LINE);
        if (json || stream.equals("system")) {
            return;
        }
        PrintStream target = stream.equals("stderr") ? session.err() : stdout;
        byte[] bytes = record.str("encoding").equals("base64")
                ? Base64.getDecoder().decode(record.str("line"))
                : record.str("line").getBytes(StandardCharsets.UTF_8);
        target.writeBytes(bytes);
        if (redacted == null && stream.equals("stdout")) {
            Matcher mark = REDACTION.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
            redacted = mark.find() ? mark.group(1) : null;
        }
        boolean endsLine = !record.flag("truncated") && !record.flag("partial");
        if (endsLine) {
            target.write('\n');
        }
        target.flush();
        if (target.equals(session.err())) {
            stderrMidLine = !endsLine;
        }
    }

    private void showWaiting(Doc task) {
        String detail = task.str("detail");
        if (task.str("status").equals("pending") && !detail.isEmpty() && !detail.equals(lastNotice)) {
            lastNotice = detail;
            notice("-- waiting to start: " + Text.safe(detail));
        }
    }

    private void incomplete(String cause) {
        complete = false;
        notice("-- " + Text.safe(cause));
    }

    private Instant now() {
        return session.shell().clock().instant();
    }
}
