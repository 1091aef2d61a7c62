package dev.vt.cli.exec;

import static java.util.Objects.requireNonNullElse;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The flags shared by {@code vt exec}, {@code vt ssh} and {@code vt vms console}, and the code that runs their session.
 */
@SuppressWarnings("NullAway.Init")
public final class ExecOptions {
    /** Starts bash if the image has it, and sh otherwise. */
    static final List<String> SHELL =
            List.of("/bin/sh", "-c", "if [ -x /bin/bash ]; then exec /bin/bash -l; else exec /bin/sh -l; fi");

    @Option(names = "--tty", description = "Allocate a terminal (default when run from a terminal)")
    private boolean tty;

    @Option(names = "--no-tty", description = "Do not allocate a terminal")
    private boolean noTty;

    @Option(
            names = "--var",
            paramLabel = "K=V",
            description = "Set an environment variable for the command; repeatable")
    private Map<String, String> vars = Map.of();

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Reason to record in the audit log; required in protected environments")
    private @Nullable String reason;

    /** Returns whether the user gave any of these flags. */
    public boolean areGiven() {
        return tty || noTty || !vars.isEmpty() || reason != null;
    }

    @Nullable
    String reason() {
        return reason;
    }

    /** Sets the reason for the audit log, unless the user gave one. */
    public ExecOptions withDefaultReason(String text) {
        reason = requireNonNullElse(reason, text);
        return this;
    }

    /**
     * Runs a remote command.
     *
     * @param path the API path that creates the session
     * @param target the instance or VM, for messages
     * @param command empty to start a shell
     * @param terminalGrace how long a terminal session waits for a disconnected client. Other sessions are not resumed,
     *     because piped input would silently lose bytes.
     * @return the command's exit code
     */
    public int run(Session session, String path, String target, List<String> command, Duration terminalGrace)
            throws Exception {
        boolean terminal = tty
                || !noTty
                        && (command.isEmpty()
                                || session.shell().terminals().in()
                                        && session.shell().terminals().out());
        try (ExecTerminal screen = ExecTerminal.open(session, terminal)) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("command", command.isEmpty() ? SHELL : command);
            body.put("tty", terminal);
            body.put("cols", screen.columns());
            body.put("rows", screen.rows());
            body.put("stdin", true);
            body.put("env", vars);
            if (reason != null) {
                body.put("reason", reason);
            }
            Duration grace = terminal ? terminalGrace : Duration.ZERO;
            body.put("resume_grace_s", grace.toSeconds());
            Doc grant =
                    session.api().raw("POST", path, body, session.idempotencyKey(), "starting a command in " + target);
            return new ExecConnection(session, grant, screen, grace).run();
        }
    }

    /** Runs a granted session without input, saves its output, and returns its exit code. */
    public static int save(Session session, Doc grant, OutputStream file) throws InterruptedException {
        return transfer(session, grant, InputStream.nullInputStream(), file);
    }

    /** Runs a granted session with this input and output, and returns its exit code. */
    public static int transfer(Session session, Doc grant, InputStream in, OutputStream out)
            throws InterruptedException {
        return new ExecConnection(session, grant, ExecTerminal.redirected(session, in, out), Duration.ZERO).run();
    }

    /**
     * Maps failures of vt to exit code 125, to distinguish them from the remote command's. Usage errors and Ctrl-C keep
     * their exit codes.
     */
    public static int withExecExitCodes(Callable<Integer> work) throws Exception {
        try {
            return work.call();
        } catch (CliException e) {
            boolean own =
                    e.error().exitCode() == CliError.INVALID_USAGE && e.error().requestId() == null
                            || e.error().code().equals("interrupted");
            throw own ? e : new CliException(e.error().asExecFailure());
        }
    }
}
