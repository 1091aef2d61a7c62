package dev.vt.cli.resource;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt describe}. */
public final class ResourceCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.INSPECT)
                .add("describe", DescribeAnyCommand::new)
                .example("Describe a route", "vt describe route shop.example.com --env prod")
                .example("Describe a node, with more events", "vt describe node node-1 --events 50");
    }
}
