package dev.vt.cli.backup;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt backups}. */
public final class BackupCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.STORAGE)
                .addParent(
                        "backups",
                        "Check the backups of all volumes, VMs and sites",
                        backups -> backups.add("status", StatusCommand::new)
                                .example("Show what needs attention", "vt backups status --problems"))
                .alias("backup");
    }
}
