package dev.vt.cli.log;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt logs}. */
public final class LogCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.INSPECT)
                .add("logs", () -> new LogsCommand(false))
                .example("Follow the logs", "vt logs --env prod -f")
                .example(
                        "Search the last hour of one process type",
                        "vt logs --env prod --process web --since 1h --grep error")
                .subcommands(LogCli::addLogsCommands);
    }

    private static void addLogsCommands(CommandSet logs) {
        logs.add("tail", () -> new LogsCommand(true)).summary("Follow new log lines until Ctrl-C");
        logs.add("query", () -> new LogsCommand(false)).summary("Print recent log lines");
    }
}
