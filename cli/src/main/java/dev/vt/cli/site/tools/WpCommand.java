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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt sites wp}. Like {@code vt exec}, it exits with the remote exit code, or with 125 if vt itself fails. */
@Command(name = "wp", description = "Run WP-CLI as the environment's user; exits with its exit code")
final class WpCommand extends EnvCommand {
    /** The host sends a frame every five seconds. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    private static final int MAX_INPUT_BYTES = 4 << 20;

    /** The commands that read standard input. Others leave it to the caller, which may be a loop that reads its own lines. */
    private static final Pattern READS_INPUT = Pattern.compile(
            "db (query|cli|import -)|eval-file -( .*)?|post (create|update .*) -|option (add|set|update) \\S+");

    @Option(
            names = "--stdin",
            description = "Pass standard input, up to 4 MiB; the default for commands that read it, such as db query")
    private boolean stdin;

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
                    body(session),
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

    private Map<String, Object> body(Session session) {
        String words = args.stream().filter(arg -> !arg.startsWith("--")).collect(Collectors.joining(" "));
        if (!stdin
                && (session.shell().terminals().in()
                        || !READS_INPUT.matcher(words).matches())) {
            return Map.of("args", args);
        }
        byte[] input;
        try {
            input = session.shell().in().readNBytes(MAX_INPUT_BYTES + 1);
        } catch (IOException e) {
            throw usage("cannot read standard input");
        }
        if (input.length > MAX_INPUT_BYTES) {
            throw usage("standard input is larger than 4 MiB; run wp over SSH instead (see vt sites keys add)");
        }
        return input.length == 0
                ? Map.of("args", args)
                : Map.of("args", args, "stdin", Base64.getEncoder().encodeToString(input));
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
