package dev.vt.cli.copy;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt cp} and {@code vt volumes upload}. */
public final class CopyCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.INSPECT)
                .add("cp", CopyCommand::new)
                .example("Copy a directory into an instance of the process web", "vt cp themes web:/var/www")
                .example("Copy a file from a process that keeps crashing", "vt cp --rescue db:/data/db.conf .");
        commands.extend(
                "volumes",
                volumes -> volumes.add("upload", UploadCommand::new)
                        .example("Fill the volume data before the first deploy", "vt volumes upload data ./data"));
    }
}
