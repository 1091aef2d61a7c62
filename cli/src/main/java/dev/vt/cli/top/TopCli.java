package dev.vt.cli.top;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt top}. */
public final class TopCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.INSPECT)
                .add("top", TopCommand::new)
                .example("Watch the instances of an environment", "vt top --env prod --watch")
                .example("Show the standalone VMs", "vt top --vms")
                .example("Show all nodes, with six hours of history", "vt top --nodes --window 6h");
    }
}
