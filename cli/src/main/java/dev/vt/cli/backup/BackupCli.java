package dev.vt.cli.backup;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt backups}. */
public final class BackupCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.STORAGE)
                .addParent(
                        "backups", "Set up and check the backups of all volumes, VMs and sites", BackupCli::addCommands)
                .alias("backup");
    }

    private static void addCommands(CommandSet backups) {
        backups.add("setup", SetupCommand::new)
                .example("Back up everything to a bucket", "vt backups setup s3:https://s3.example.com/vt-backups");
        backups.add("status", StatusCommand::new).example("Show what needs attention", "vt backups status --problems");
        backups.add("extract", ExtractCommand::new)
                .example("List what the store has", "vt backups extract --recovery-file vt-recovery.json")
                .example(
                        "Get the files of a volume",
                        "vt backups extract uploads --recovery-file vt-recovery.json --out uploads");
    }
}
