package dev.vt.cli.manifest;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt manifest}. */
public final class ManifestCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.GET_STARTED)
                .addParent(
                        "manifest", "Validate and format vt.toml without a server", ManifestCli::addManifestCommands);
    }

    private static void addManifestCommands(CommandSet manifest) {
        manifest.add("validate", ManifestCommands.Validate::new)
                .example("Validate a manifest in another directory", "vt manifest validate --manifest deploy/vt.toml");
        manifest.add("fmt", ManifestCommands.Format::new)
                .example("Check the formatting in CI", "vt manifest fmt --check");
        manifest.add("show", ManifestCommands.Show::new);
        manifest.add("set", ManifestSetCommand::new)
                .example("Raise the memory limit of a process", "vt manifest set processes.web.resources.memory=1Gi");
        manifest.add("convert", ManifestCommands.Convert::new);
        manifest.add("schema", ManifestCommands.Schema::new);
    }
}
