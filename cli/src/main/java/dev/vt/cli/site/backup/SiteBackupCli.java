package dev.vt.cli.site.backup;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;

/** Registers {@code vt sites backups}, {@code vt sites import} and {@code vt sites db}. */
public final class SiteBackupCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.extend("sites", sites -> {
            sites.addParent("backups", "Back up, test and restore environments", SiteBackupCli::addBackupCommands);
            sites.add("import", ImportCommand::new)
                    .example("Import an archive that contains an SQL dump", "vt sites import shop site.zip --wait")
                    .example(
                            "Import files and a separate dump",
                            "vt sites import shop/staging files.tar.gz database.sql.gz --wait");
            sites.addParent(
                    "db",
                    "Work with the database of an environment",
                    db -> db.add("export", BackupCommands.ExportDatabase::new)
                            .example("Save the database as shop.sql", "vt sites db export shop"));
        });
    }

    private static void addBackupCommands(CommandSet backups) {
        backups.add("create", BackupCommands.Create::new)
                .example("Back up the database only", "vt sites backups create shop --scope db --wait");
        backups.add("list", BackupCommands.ListBackups::new);
        backups.add("download", BackupCommands.Download::new)
                .example("Download the newest full backup", "vt sites backups download shop --file shop.tar");
        backups.add("restore", RestoreCommand::new)
                .example("Restore a backup", "vt sites backups restore sbak_01k9ejze95es8r65rzyjka792g --wait")
                .example(
                        "Restore the newest full backup of production to staging",
                        "vt sites backups restore shop --to shop/staging --wait");
        SitePolicyCommand.SUBJECTS.addCommands(backups, "shop", SitePolicyCommand::new);
        backups.add("schedule", ScheduleCommand::new).hidden();
        backups.add("cleanup", BackupCommands.Cleanup::new);
    }
}
