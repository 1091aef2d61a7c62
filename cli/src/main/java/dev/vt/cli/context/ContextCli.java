package dev.vt.cli.context;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt context} and {@code vt context settings}. */
public final class ContextCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.CLIENT)
                .addParent(
                        "context",
                        "Manage contexts: saved defaults for server, org, app and environment",
                        ContextCli::addContextCommands);
        commands.extend(
                "context",
                context -> context.addParent(
                        "settings",
                        "Show and change the settings of the active context",
                        ContextCli::addSettingsCommands));
        commands.movedTo("context settings", "settings");
    }

    private static void addContextCommands(CommandSet context) {
        context.add("list", ContextCommands.ListAll::new);
        context.add("show", ContextCommands.Show::new);
        context.add("create", ContextCommands.Create::new)
                .example(
                        "Save defaults under the name work",
                        "vt context create work --server https://vt.example.com --org acme --env prod");
        context.add("use", ContextCommands.Use::new).example("Use them for later commands", "vt context use work");
        context.add("delete", ContextCommands.Delete::new);
    }

    private static void addSettingsCommands(CommandSet settings) {
        settings.add("list", SettingsCommands.ListAll::new);
        settings.add("get", SettingsCommands.Get::new);
        settings.add("set", SettingsCommands.Put::new)
                .example("Change the default environment", "vt context settings set env staging");
        settings.add("path", SettingsCommands.ShowPath::new);
    }
}
