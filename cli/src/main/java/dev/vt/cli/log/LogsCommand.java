package dev.vt.cli.log;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vt logs} (the last 200 lines), {@code logs tail} (= {@code -f}) and {@code logs query}. */
@Command(description = "Show or follow the logs of an environment")
@SuppressWarnings("NullAway.Init")
final class LogsCommand extends VtCommand {
    private final boolean tail;

    @Option(names = "--process", paramLabel = "TYPE", description = "Only this process type")
    private @Nullable String process;

    @Option(names = "--instance", paramLabel = "ID", description = "Only this instance")
    private @Nullable String instance;

    @Option(names = "--release", paramLabel = "ID", description = "Only instances of this release")
    private @Nullable String release;

    @Mixin
    private LogOptions options;

    LogsCommand(boolean tail) {
        this.tail = tail;
    }

    @Override
    protected int run(Session session) {
        List<String> query = new ArrayList<>();
        LogOptions.add(query, "process_type", process);
        LogOptions.add(query, "instance_id", instance);
        LogOptions.add(query, "release_id", release);
        return options.run(session, session.target().envPath() + "/logs", query, tail);
    }
}
