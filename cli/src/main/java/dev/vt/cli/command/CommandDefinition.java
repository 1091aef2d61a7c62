package dev.vt.cli.command;

import dev.vt.cli.core.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The declaration of a command: its names, summary, examples and subcommands, and how to instantiate it. */
public final class CommandDefinition {
    private final String name;
    private final @Nullable Supplier<ShellCommand> factory;
    private final List<String> aliases = new ArrayList<>();
    private final List<Example> examples = new ArrayList<>();
    private final List<Consumer<CommandSet>> subcommands = new ArrayList<>();
    private @Nullable String summary;
    private boolean hidden;

    /** @param factory null for a command that only holds subcommands */
    CommandDefinition(String name, @Nullable Supplier<ShellCommand> factory) {
        this.name = name;
        this.factory = factory;
    }

    public CommandDefinition alias(String alias) {
        aliases.add(alias);
        return this;
    }

    /** Omits a released command from help and completion. Use it where the successor has other arguments or output. */
    public CommandDefinition hidden() {
        hidden = true;
        return this;
    }

    public boolean isHidden() {
        return hidden;
    }

    /** Sets the help summary, overriding the command's own. */
    public CommandDefinition summary(String text) {
        summary = text;
        return this;
    }

    public CommandDefinition example(String description, String commandLine) {
        examples.add(new Example(description, commandLine));
        return this;
    }

    /** Adds subcommands. The callback runs only when they are needed. */
    public CommandDefinition subcommands(Consumer<CommandSet> declare) {
        subcommands.add(declare);
        return this;
    }

    public String name() {
        return name;
    }

    public List<String> aliases() {
        return List.copyOf(aliases);
    }

    /** Returns whether the word is this command's name or one of its aliases. */
    public boolean isNamed(String word) {
        return name.equals(word) || aliases.contains(word);
    }

    public Optional<String> summaryOverride() {
        return Optional.ofNullable(summary);
    }

    public List<Example> examples() {
        return List.copyOf(examples);
    }

    /** Creates the command; empty if it only holds subcommands. */
    public Optional<ShellCommand> instantiate() {
        return factory == null ? Optional.empty() : Optional.of(factory.get());
    }

    /** Runs the callbacks that declare the subcommands. */
    public CommandSet loadSubcommands() {
        CommandSet set = new CommandSet();
        for (Consumer<CommandSet> declare : subcommands) {
            declare.accept(set);
        }
        return set;
    }
}
