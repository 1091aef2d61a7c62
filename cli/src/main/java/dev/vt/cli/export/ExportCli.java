package dev.vt.cli.export;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt export}. */
public final class ExportCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.DEPLOY)
                .add("export", ExportCommand::new)
                .example("Take a project out of vt", "vt export shop --project shop --with-secrets")
                .example(
                        "Write only the project file and the manifests",
                        "vt export shop --project shop --no-images --no-volumes");
    }
}
