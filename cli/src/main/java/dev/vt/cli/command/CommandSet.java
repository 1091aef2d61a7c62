package dev.vt.cli.command;

import dev.vt.cli.core.ShellCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A list of sibling commands: the top-level commands of a help group, or the subcommands of a command. */
public final class CommandSet {
    private final List<CommandDefinition> definitions = new ArrayList<>();

    private final Map<String, List<String>> formerNames = new HashMap<>();
    private @Nullable String fallback;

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

    /**
     * Keeps a released name working, hidden from help and completion.
     *
     * @param current the words that replace it, such as {@code sites jobs} for {@code jobs}
     */
    public void renamed(String former, String current) {
        formerNames.put(former, List.of(current.split(" ")));
    }

    /** For a parent that was released as a plain command: arguments that name no subcommand go to this one. */
    public void fallBackTo(String subcommand) {
        fallback = subcommand;
    }

    public List<CommandDefinition> definitions() {
        return List.copyOf(definitions);
    }

    /** Finds a command by name or alias. */
    public Optional<CommandDefinition> find(String word) {
        return definitions.stream().filter(command -> command.isNamed(word)).findFirst();
    }

    public Set<String> formerNames() {
        return Set.copyOf(formerNames.keySet());
    }

    Optional<List<String>> currentName(String former) {
        return Optional.ofNullable(formerNames.get(former));
    }

    Optional<String> fallback() {
        return Optional.ofNullable(fallback);
    }

    void addAll(CommandSet other) {
        definitions.addAll(other.definitions);
        formerNames.putAll(other.formerNames);
    }
}
