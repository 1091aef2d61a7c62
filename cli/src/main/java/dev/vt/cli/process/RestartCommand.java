package dev.vt.cli.process;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.WaitOptions;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vt restart}: a rolling restart of some or all process types. */
@Command(name = "restart", description = "Restart an environment's instances one at a time")
@SuppressWarnings("NullAway.Init")
final class RestartCommand extends VtCommand {
    @Option(names = "--process", paramLabel = "TYPE", description = "Only this process type; repeatable (default: all)")
    private List<String> processes = List.of();

    @Mixin
    private WaitOptions wait;

    @Override
    protected int run(Session session) {
        String env = session.target().env().str("name");
        Doc response = session.change(
                "POST",
                session.target().envPath() + "/restarts",
                processes.isEmpty() ? Map.of() : Map.of("process_types", processes),
                "restarting " + session.target().label());
        return EnvWait.finish(
                session,
                wait,
                new Receipt(
                        "started a rolling restart of "
                                + (processes.isEmpty() ? "all process types" : String.join(", ", processes)),
                        session.target().label(),
                        response,
                        session.idempotencyKey(),
                        List.of(
                                new Receipt.Next("wait", "vt wait env " + env),
                                new Receipt.Next("status", "vt status --env " + env))));
    }
}
