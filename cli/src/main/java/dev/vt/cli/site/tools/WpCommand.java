package dev.vt.cli.site.tools;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.site.SiteEnvRef;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt sites wp}. Like {@code vt exec}, it exits with the remote exit code, or with 125 if vt itself fails. */
@Command(
        name = "wp",
        description = "Run WP-CLI as the environment's user, without standard input; exits with its exit code")
final class WpCommand extends EnvCommand {
    /** The host sends a frame every five seconds. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "-- ARG", description = "The arguments of wp, after --")
    private List<String> args = List.of();

    private int exitCode;

    @Override
    protected int run(Session session) {
        try {
            SiteEnvRef env = env(session);
            if (session.api().stream(
                    "POST",
                    env.path() + "/wp",
                    Map.of("args", args),
                    "running WP-CLI on " + env.label(),
                    READ_TIMEOUT,
                    frame -> accept(session, frame))) {
                return exitCode;
            }
            throw interrupted();
        } catch (IOException e) {
            throw new CliException(interrupted().error().asExecFailure());
        } catch (CliException e) {
            throw new CliException(e.error().asExecFailure());
        }
    }

    /** Returns false after the last frame. */
    private boolean accept(Session session, Doc frame) {
        Doc error = frame.get("error");
        if (!error.isNull()) {
            throw new CliException(CliError.of(
                    "failed",
                    1,
                    error.str("code"),
                    error.str("message"),
                    error.get("fix").text().orElse(null)));
        }
        write(session.out(), frame.str("stdout"));
        write(session.err(), frame.str("stderr"));
        exitCode = (int) frame.number("exit_code");
        return frame.get("exit_code").isNull();
    }

    private static void write(PrintStream out, String base64) {
        out.writeBytes(Base64.getDecoder().decode(base64));
        out.flush();
    }

    private static CliException interrupted() {
        return new CliException(CliError.of(
                "failed",
                1,
                "stream_interrupted",
                "the connection ended before WP-CLI did, so the command may have run partly",
                "check the site before you run it again"));
    }
}
