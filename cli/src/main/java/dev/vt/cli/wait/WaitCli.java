package dev.vt.cli.wait;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt wait}. */
public final class WaitCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.DEPLOY)
                .add("wait", WaitCommand::new)
                .example("Wait until an environment has converged", "vt wait env prod --wait-timeout 5m")
                .example("Wait until a VM has stopped", "vt wait vm db --for stopped");
    }
}
