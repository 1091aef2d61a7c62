package dev.vt.cli.running;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt running}. */
public final class RunningCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.INSPECT).add("running", RunningCommand::new);
    }
}
