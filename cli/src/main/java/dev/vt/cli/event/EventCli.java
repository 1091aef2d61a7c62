package dev.vt.cli.event;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt events} and {@code vt cluster events}. */
public final class EventCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.INSPECT)
                .addParent(
                        "events", "Query and follow the events of an org or environment", EventCli::addEventsCommands);
        commands.extend("cluster", cluster -> {
            cluster.addParent("events", "Query and follow the events of the whole cluster", events -> {
                events.add("tail", () -> new EventsCommand(true, true)).summary("Follow new events until Ctrl-C");
                events.add("query", () -> new EventsCommand(false, true)).summary("Print past events");
            });
        });
    }

    private static void addEventsCommands(CommandSet events) {
        events.add("tail", () -> new EventsCommand(true))
                .summary("Follow new events until Ctrl-C")
                .example("Follow the events of an environment", "vt events tail --env prod");
        events.add("query", () -> new EventsCommand(false))
                .summary("Print past events")
                .example(
                        "Show the instance events of the last hour",
                        "vt events query --env prod --type instance. --since 1h");
    }
}
