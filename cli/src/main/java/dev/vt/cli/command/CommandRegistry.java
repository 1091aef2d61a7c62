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

    private final CommandSet topLevel = new CommandSet();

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
        registry.groups.values().forEach(registry.topLevel::addAll);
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

    /** Keeps released top-level names working for a command that is now called {@code current}, such as {@code sites jobs}. */
    public void movedTo(String current, String... formerNames) {
        for (String former : formerNames) {
            topLevel.renamed(former, current);
        }
    }

    /** Returns the top-level commands of a help group, sorted by name. */
    public List<CommandDefinition> commands(HelpGroup group) {
        return in(group).definitions().stream()
                .sorted(Comparator.comparing(CommandDefinition::name))
                .toList();
    }

    /** Finds a top-level command by name or alias. */
    public Optional<CommandDefinition> find(String word) {
        return topLevel.find(word);
    }

    /** Returns all top-level commands. It is complete only after registration. */
    public CommandSet topLevel() {
        return topLevel;
    }
}
