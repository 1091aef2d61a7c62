package dev.vt.cli.launch;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt launch} and {@code vt manifest starters}. */
public final class LaunchCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.GET_STARTED)
                .add("launch", LaunchCommand::new)
                .example("Create an app from the fly.toml, Compose file or Dockerfile in this directory", "vt launch")
                .example(
                        "Create an app from one Compose service", "vt launch --from compose.yaml --service db --dir db")
                .example(
                        "Create an app from an image",
                        "vt launch --name shop --image nginx:1.27 --hostname shop.example.com");
        commands.extend(
                "manifest",
                manifest -> manifest.addParent(
                        "starters",
                        "List and show the manifest templates of vt launch",
                        LaunchCli::addStartersCommands));
        commands.movedTo("manifest starters", "starters");
    }

    private static void addStartersCommands(CommandSet starters) {
        starters.add("list", Starters.ListAll::new);
        starters.renamed("show", "describe");
        starters.add("describe", Starters.Describe::new)
                .example("Print the template for a background worker", "vt manifest starters describe worker");
    }
}
