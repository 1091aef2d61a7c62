package dev.vt.cli.command;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** The top-level commands that the {@link CommandProvider}s have declared, by help group. */
public final class CommandRegistry {
    private record Extension(String parent, Consumer<CommandSet> subcommands) {}

    private final Map<HelpGroup, CommandSet> groups = new EnumMap<>(HelpGroup.class);
    private final List<Extension> extensions = new ArrayList<>();

    private CommandRegistry() {
        for (HelpGroup group : HelpGroup.values()) {
            groups.put(group, new CommandSet());
        }
    }

    /** @throws IllegalStateException if a provider extends a command that does not exist */
    public static CommandRegistry of(List<CommandProvider> providers) {
        CommandRegistry registry = new CommandRegistry();
        for (CommandProvider provider : providers) {
            provider.register(registry);
        }
        for (Extension extension : registry.extensions) {
            registry.find(extension.parent())
                    .orElseThrow(() -> new IllegalStateException("cannot extend unknown command " + extension.parent()))
                    .subcommands(extension.subcommands());
        }
        return registry;
    }

    /** Returns the top-level commands of a help group, to add to. */
    public CommandSet in(HelpGroup group) {
        return Objects.requireNonNull(groups.get(group));
    }

    /** Adds subcommands to a top-level command of another provider. The order of the providers does not matter. */
    public void extend(String parent, Consumer<CommandSet> subcommands) {
        extensions.add(new Extension(parent, subcommands));
    }

    /** Returns the top-level commands of a help group, sorted by name. */
    public List<CommandDefinition> commands(HelpGroup group) {
        return in(group).definitions().stream()
                .sorted(Comparator.comparing(CommandDefinition::name))
                .toList();
    }

    /** Finds a top-level command by name or alias. */
    public Optional<CommandDefinition> find(String word) {
        for (CommandSet group : groups.values()) {
            for (CommandDefinition definition : group.definitions()) {
                if (definition.isNamed(word)) {
                    return Optional.of(definition);
                }
            }
        }
        return Optional.empty();
    }
}
