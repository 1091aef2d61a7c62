package dev.vt.cli.exec;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code vt exec} and {@code vt ssh}: run a command or shell in an instance. They exit with the remote exit code, or
 * with 125 if vt itself fails.
 */
@Command(description = "Run a command in an instance and exit with its exit code")
@SuppressWarnings("NullAway.Init")
final class ExecCommand extends VtCommand {
    private static final Duration TERMINAL_GRACE = Duration.ofSeconds(60);

    private final boolean shell;

    @Parameters(
            paramLabel = "[INSTANCE] -- CMD",
            arity = "0..*",
            description = "Optional instance ID (default: a ready instance), then the command after --")
    private List<String> words = List.of();

    @Option(names = "--process", paramLabel = "TYPE", description = "Use a ready instance of this process type")
    private @Nullable String process;

    @Mixin
    private ExecOptions options;

    @Mixin
    private InstanceChoice choice;

    @Spec
    private CommandSpec spec;

    ExecCommand(boolean shell) {
        this.shell = shell;
    }

    @Override
    protected int run(Session session) throws Exception {
        List<String> original = spec.commandLine().getParseResult().originalArgs();
        int delimiter = original.indexOf("--");
        List<String> tail = delimiter < 0 ? List.of() : original.subList(delimiter + 1, original.size());
        List<String> head = words.subList(0, words.size() - tail.size());
        if (head.size() > 1 || !shell && tail.isEmpty()) {
            throw usage("specify the command after --, for example: vt exec -- ls -l");
        }
        String named = head.isEmpty() ? null : head.getFirst();
        return ExecOptions.withExecExitCodes(() -> choice.run(session, named, process, options.reason(), instance -> {
            session.err().println("instance " + instance);
            return options.run(
                    session,
                    session.target().orgPath() + "/instances/" + instance + "/exec",
                    instance,
                    tail,
                    TERMINAL_GRACE);
        }));
    }

    /** {@code vt exec revoke}: terminates an exec session. */
    @Command(name = "revoke", description = "Terminate an exec session, including another user's")
    @SuppressWarnings("NullAway.Init")
    static final class Revoke extends VtCommand {
        @Parameters(paramLabel = "EXEC", description = "Session ID; see vt instances sessions list")
        private String id;

        @Override
        protected int run(Session session) {
            DescribeCommand.requireInTarget(session, ExecCli.EXEC_SESSION, id);
            Doc response = session.change(
                    "DELETE", session.target().orgPath() + "/exec-sessions/" + id, null, "revoking " + id);
            new Receipt(
                            "revoked " + id,
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next("list", "vt instances sessions list")))
                    .print(session);
            return 0;
        }
    }
}
