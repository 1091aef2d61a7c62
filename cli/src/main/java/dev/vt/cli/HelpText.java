package dev.vt.cli;

import dev.vt.cli.command.CommandDefinition;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.Example;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.core.Globals;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Renders the output of {@code --help}. */
final class HelpText {
    private static final int WIDTH = 100;

    /** A longer label gets a line of its own. */
    private static final int MAX_LABEL_WIDTH = 30;

    /** The contents of {@code vt --help}, in order of use. A new command needs a place here only if most users need it. */
    private static final List<Section> COMMON_COMMANDS = List.of(
            new Section("Get started", List.of("setup", "dev", "login", "launch", "dashboard")),
            new Section(
                    "Run apps",
                    List.of(
                            "deploy",
                            "open",
                            "status",
                            "logs",
                            "exec",
                            "run",
                            "scale",
                            "rollback",
                            "secrets",
                            "routes",
                            "apps",
                            "envs")),
            new Section("Data, VMs and sites", List.of("volumes", "vms", "sites", "backups")),
            new Section(
                    "Operate",
                    List.of("doctor", "running", "describe", "nodes", "cluster", "config", "orgs", "users")));

    private static final List<Example> FIRST_STEPS = List.of(
            new Example("Sign in", "vt login https://vt.example.com"),
            new Example("Create an app and its vt.toml", "vt launch --name shop --image nginx:1.27"),
            new Example("Deploy it", "vt deploy --wait"),
            new Example("Open it in a browser", "vt open"));

    private static final String EXIT_CODES = "0 success, 1 failure, 2 invalid usage, 3 not signed in or not permitted, "
            + "4 not found, 5 conflict, 6 temporary failure, 7 internal error, 8 wait timed out, 9 operation failed, "
            + "10 differences found, 130 interrupted";

    private record Section(String title, List<String> commands) {}

    private record Row(String label, String description) {}

    private final StringBuilder out = new StringBuilder();

    private HelpText() {}

    /** Renders {@code vt --help}: the common commands, on one screen. */
    static String ofRoot(CommandSpec root) {
        HelpText help = new HelpText();
        help.header(root);
        help.sections(root, COMMON_COMMANDS, name -> "");
        help.out.append("\nRun 'vt help --all' for all commands, and 'vt help COMMAND' for flags and examples.\n");
        return help.out.toString();
    }

    /** Renders {@code vt help --all}: every top-level command by help group, with the resource types nested in it. */
    static String ofAll(CommandSpec root, CommandRegistry registry) {
        List<Section> sections = Stream.of(HelpGroup.values())
                .map(group -> new Section(
                        group.title(),
                        registry.commands(group).stream()
                                .map(CommandDefinition::name)
                                .toList()))
                .toList();
        HelpText help = new HelpText();
        help.header(root);
        help.sections(root, sections, name -> nested(registry.find(name).orElseThrow()));
        help.examples(FIRST_STEPS);
        help.out.append("\nExit codes:\n  ");
        help.wrap(EXIT_CODES, ", ", 2);
        help.out.append("\nRun 'vt help COMMAND' for the flags and examples of a command.\n");
        return help.out.toString();
    }

    private static String nested(CommandDefinition command) {
        List<String> names = command.loadSubcommands().definitions().stream()
                .filter(subcommand ->
                        !subcommand.loadSubcommands().definitions().isEmpty())
                .map(CommandDefinition::name)
                .sorted()
                .toList();
        return names.isEmpty() ? "" : " (also: " + String.join(", ", names) + ")";
    }

    /** @param suffix returns the text that follows the summary of a command */
    private void sections(CommandSpec root, List<Section> sections, UnaryOperator<String> suffix) {
        Map<String, List<Row>> tables = new LinkedHashMap<>();
        for (Section section : sections) {
            tables.put(
                    section.title(),
                    section.commands().stream()
                            .map(name -> row(
                                    Objects.requireNonNull(root.subcommands().get(name), name)))
                            .map(row -> new Row(row.label(), row.description() + suffix.apply(row.label())))
                            .toList());
        }
        int labelWidth =
                labelWidth(tables.values().stream().flatMap(List::stream).toList());
        tables.forEach((title, rows) -> table(title, rows, labelWidth));
    }

    /** Renders the help of any other command. The global flags come last, apart from the command's own. */
    static String ofCommand(CommandSpec spec, List<Example> examples) {
        HelpText help = new HelpText();
        help.header(spec);
        if (spec.aliases().length > 0) {
            help.out
                    .append("\nAliases: ")
                    .append(String.join(", ", spec.aliases()))
                    .append('\n');
        }
        List<CommandLine> subcommands = spec.subcommands().values().stream()
                .distinct()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .toList();
        help.table(
                "Commands",
                subcommands.stream()
                        .filter(command -> command.getSubcommands().isEmpty())
                        .map(HelpText::row)
                        .toList());
        help.table(
                "Command groups",
                subcommands.stream()
                        .filter(command -> !command.getSubcommands().isEmpty())
                        .map(HelpText::row)
                        .sorted(Comparator.comparing(Row::label))
                        .toList());
        help.table(
                "Arguments",
                spec.positionalParameters().stream()
                        .map(argument -> new Row(argument.paramLabel(), description(argument)))
                        .toList());
        help.table("Flags", flags(spec, false));
        help.examples(examples);
        if (isParent(spec)) {
            help.out.append(
                    "\nRun '" + spec.qualifiedName() + " COMMAND --help' for the flags and examples of a command.\n");
        } else {
            help.table("Global flags", flags(spec, true));
        }
        return help.out.toString();
    }

    private static boolean isParent(CommandSpec spec) {
        return spec.userObject() instanceof CommandTree.Parent;
    }

    private static Row row(CommandLine command) {
        return new Row(command.getCommandName(), summary(command.getCommandSpec()));
    }

    private static String summary(CommandSpec spec) {
        return String.join(" ", spec.usageMessage().description());
    }

    private static String description(ArgSpec argument) {
        return String.join(" ", argument.description());
    }

    /** Returns the global flags or the command's own. A global flag that the command redefines counts as its own. */
    private static List<Row> flags(CommandSpec spec, boolean global) {
        List<OptionSpec> globals = spec.mixins().values().stream()
                .filter(mixin -> mixin.userObject() instanceof Globals)
                .flatMap(mixin -> mixin.options().stream())
                .toList();
        return spec.options().stream()
                .filter(option -> !option.hidden() && (option.usageHelp() || globals.contains(option)) == global)
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .map(option -> new Row(
                        (option.names().length > 1 ? option.shortestName() + ", " : "    ") + syntax(option),
                        description(option) + (option.required() ? " (required)" : "")))
                .toList();
    }

    private static String syntax(OptionSpec option) {
        return option.longestName() + (option.arity().max() > 0 ? " " + option.paramLabel() : "");
    }

    private static String synopsis(CommandSpec spec) {
        StringBuilder line = new StringBuilder(spec.qualifiedName());
        if (isParent(spec)) {
            return line.append(" COMMAND [flags]").toString();
        }
        spec.options().stream()
                .filter(OptionSpec::required)
                .forEach(option -> line.append(' ').append(syntax(option)));
        line.append(" [flags]");
        for (PositionalParamSpec argument : spec.positionalParameters()) {
            String label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
            // A label with brackets already shows which parts are optional.
            boolean optional = argument.arity().min() == 0 && !label.contains("[");
            line.append(' ').append(optional ? "[" + label + "]" : label);
        }
        return line.toString();
    }

    private void header(CommandSpec spec) {
        wrap(summary(spec) + ".", " ", 0);
        out.append("\nUsage: ").append(synopsis(spec)).append('\n');
        if (!isParent(spec) && !spec.subcommands().isEmpty()) {
            out.append("       ").append(spec.qualifiedName()).append(" COMMAND [flags]\n");
        }
    }

    private void examples(List<Example> examples) {
        String separator = "\nExamples:\n";
        for (Example example : examples) {
            out.append(separator).append("  # ").append(example.description()).append('\n');
            out.append("  ").append(example.commandLine()).append('\n');
            separator = "\n";
        }
    }

    private static int labelWidth(List<Row> rows) {
        return rows.stream()
                .mapToInt(row -> row.label().length())
                .filter(length -> length <= MAX_LABEL_WIDTH)
                .max()
                .orElse(MAX_LABEL_WIDTH);
    }

    private void table(String title, List<Row> rows) {
        table(title, rows, labelWidth(rows));
    }

    private void table(String title, List<Row> rows, int labelWidth) {
        if (rows.isEmpty()) {
            return;
        }
        out.append('\n').append(title).append(":\n");
        int indent = labelWidth + 4;
        for (Row row : rows) {
            int length = row.label().length();
            out.append("  ").append(row.label());
            out.append(length > labelWidth ? "\n" + " ".repeat(indent) : " ".repeat(labelWidth - length + 2));
            wrap(row.description(), " ", indent);
        }
    }

    /** Appends text that starts at column {@code indent}, breaking lines after {@code separator}. */
    private void wrap(String text, String separator, int indent) {
        int column = indent;
        for (String part : text.split("(?<=" + separator + ")", -1)) {
            String word = part.strip();
            if (column > indent && column + 1 + word.length() > WIDTH) {
                out.append('\n').append(" ".repeat(indent));
                column = indent;
            } else if (column > indent) {
                out.append(' ');
                column++;
            }
            out.append(word);
            column += word.length();
        }
        out.append('\n');
    }
}
