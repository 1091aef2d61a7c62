package dev.vt.cli;

import dev.vt.cli.command.CommandDefinition;
import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.FormerNames;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.core.ShellCommand;
import dev.vt.cli.shell.Shell;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Builds picocli's model from the registered commands. An invocation builds only the part that it needs. */
public final class CommandTree {
    private static final String HELP_SECTION = "vt";

    /** A command that only holds subcommands. */
    @Command
    static final class Parent {
        @Option(
                names = {"-h", "--help"},
                usageHelp = true,
                description = "Show this help")
        @SuppressWarnings("UnusedVariable")
        private boolean help;
    }

    private static final CommandRegistry REGISTRY = CommandRegistry.of(CommandProvider.all());

    private final IdentityHashMap<CommandSpec, CommandDefinition> definitions = new IdentityHashMap<>();
    private final @Nullable Shell shell;

    private CommandTree(@Nullable Shell shell) {
        this.shell = shell;
    }

    /** Returns the complete tree, with aliases, for inspection and parsing. Its commands cannot be executed. */
    public static CommandLine full() {
        return new CommandTree(null).build(null, true, List.of());
    }

    /** Returns a command line with the former name of its command, if it has one, replaced by the current name. */
    public static List<String> withCurrentNames(List<String> arguments) {
        return FormerNames.resolve(REGISTRY, arguments);
    }

    /** Returns the names and aliases of the subcommands that are not hidden. */
    static Set<String> visibleNames(CommandLine parent) {
        Set<String> names = new TreeSet<>(parent.getSubcommands().keySet());
        names.removeIf(name -> Objects.requireNonNull(parent.getSubcommands().get(name))
                .getCommandSpec()
                .usageMessage()
                .hidden());
        return names;
    }

    /** Renders {@code vt help --all}. */
    static String allCommandsHelp() {
        return HelpText.ofAll(
                new CommandTree(null).build(null, false, List.of()).getCommandSpec(), REGISTRY);
    }

    /**
     * Returns the tree for a command line: the top-level command with this name and its subcommands or, if there is no such
     * command, all top-level commands without their subcommands.
     *
     * @param shell null if no command will be executed
     */
    static CommandLine forCommand(@Nullable Shell shell, String name) {
        return forCommand(shell, name, List.of());
    }

    /** @param words the arguments after the name; where they name a subcommand, its siblings are not built */
    static CommandLine forCommand(@Nullable Shell shell, String name, List<String> words) {
        CommandTree tree = new CommandTree(shell);
        CommandDefinition only = REGISTRY.find(name).orElse(null);
        return tree.build(only, only != null, words);
    }

    /** @param only the one top-level command to build; null for all */
    private CommandLine build(@Nullable CommandDefinition only, boolean withSubcommands, List<String> words) {
        CommandLine root = new CommandLine(new Parent()).setCommandName("vt");
        root.getCommandSpec().usageMessage().description("Deploy apps in microVMs and run VMs on your own machines");
        if (only != null) {
            add(root, only, withSubcommands, words);
        } else {
            for (HelpGroup group : HelpGroup.values()) {
                REGISTRY.commands(group).forEach(definition -> add(root, definition, withSubcommands, List.of()));
            }
        }
        root.setUnmatchedOptionsArePositionalParams(false);
        root.setExpandAtFiles(false);
        root.setHelpSectionKeys(List.of(HELP_SECTION));
        root.setHelpSectionMap(Map.of(HELP_SECTION, help -> help(help.commandSpec())));
        return root;
    }

    private void add(CommandLine parent, CommandDefinition definition, boolean withSubcommands, List<String> words) {
        ShellCommand command = definition.instantiate().orElse(null);
        if (command != null && shell != null) {
            command.setShell(shell);
        }
        CommandLine line = new CommandLine(command == null ? new Parent() : command).setCommandName(definition.name());
        Optional<String> summary = definition.summaryOverride();
        if (summary.isEmpty() && command != null) {
            summary = command.summary();
        }
        if (summary.isPresent()) {
            line.getCommandSpec().usageMessage().description(summary.get());
        }
        line.getCommandSpec().usageMessage().hidden(definition.isHidden());
        definitions.put(line.getCommandSpec(), definition);
        if (withSubcommands) {
            CommandSet subcommands = definition.loadSubcommands();
            Optional<CommandDefinition> named = words.stream().findFirst().flatMap(subcommands::find);
            if (named.isPresent()) {
                add(line, named.get(), true, words.subList(1, words.size()));
            } else {
                subcommands.definitions().forEach(subcommand -> add(line, subcommand, true, List.of()));
            }
        }
        parent.addSubcommand(definition.name(), line, definition.aliases().toArray(new String[0]));
    }

    private String help(CommandSpec spec) {
        CommandDefinition definition = definitions.get(spec);
        if (definition != null) {
            return HelpText.ofCommand(spec, definition.examples());
        }
        // For "vt --help deploy" only one command was built, but the root's help lists all of them.
        boolean complete = spec.subcommands().values().stream().distinct().count() > 1;
        return HelpText.ofRoot(complete ? spec : build(null, false, List.of()).getCommandSpec());
    }
}
