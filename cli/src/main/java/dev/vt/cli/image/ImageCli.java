package dev.vt.cli.image;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt registries} and {@code vt image push}. */
public final class ImageCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.DEPLOY)
                .addParent("registries", "Manage logins for private image registries", ImageCli::addRegistriesCommands);
        commands.extend("image", image -> {
            image.add("push", PushCommand::new)
                    .example(
                            "Push an image from Docker to the built-in registry",
                            "docker save shop:1 | vt image push -")
                    .example("Push an archive under a new tag", "vt image push shop.tar.gz shop:2");
        });
    }

    private static void addRegistriesCommands(CommandSet registries) {
        registries
                .add("login", RegistryCommands.Login::new)
                .example(
                        "Log in with an access token",
                        "echo \"$TOKEN\" | vt registries login ghcr.io --username me --password-stdin");
        registries.add("list", RegistryCommands.ListAll::new);
        registries.add("logout", RegistryCommands.Logout::new);
        registries.add("allow", RegistryCommands.Allow::new);
    }
}
