package dev.vt.cli.command;

import dev.vt.cli.core.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A list of sibling commands: the top-level commands of a help group, or the subcommands of a command. */
public final class CommandSet {
    private final List<CommandDefinition> definitions = new ArrayList<>();

    CommandSet() {}

    /** Adds a command. The factory is called only when the command may be needed. */
    public CommandDefinition add(String name, Supplier<ShellCommand> factory) {
        CommandDefinition definition = new CommandDefinition(name, factory);
        definitions.add(definition);
        return definition;
    }

    /** Adds a command that only holds subcommands, such as {@code vt volumes}. */
    public CommandDefinition addParent(String name, String summary, Consumer<CommandSet> subcommands) {
        CommandDefinition definition = new CommandDefinition(name, null);
        definitions.add(definition);
        return definition.summary(summary).subcommands(subcommands);
    }

    List<CommandDefinition> definitions() {
        return definitions;
    }
}
