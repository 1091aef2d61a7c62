package dev.vt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.command.CommandDefinition;
import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.HelpGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Checks command registration, the layout of the help, and the examples in it. */
class HelpTest {
    /** The vt command in a shell command line: up to a pipe, a redirection or the end of a command substitution. */
    private static final Pattern VT_COMMAND = Pattern.compile("(?:^|[ (])vt ((?:'[^']*'|[^|>)'])*)");

    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");
    private static final CommandRegistry REGISTRY = CommandRegistry.of(CommandProvider.all());
    private static final CommandLine TREE = CommandTree.full();

    /** @param command the command whose help shows the example, for example {@code vt secrets set} */
    record Shown(String command, String commandLine) {}

    @TempDir
    Path home;

    private String help(String... words) {
        Invocation done = Invocation.run("http://127.0.0.1:1", home, "", List.of(words));
        assertThat(done.exit()).as(done.err()).isZero();
        return done.out();
    }

    /** Returns the lines of a section, which ends at the next line that is not indented. */
    private static List<String> section(String help, String title) {
        return help.lines()
                .dropWhile(line -> !line.equals(title + ":"))
                .skip(1)
                .takeWhile(line -> line.isEmpty() || line.startsWith(" "))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static Stream<CommandLine> commands(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream().distinct().flatMap(HelpTest::commands));
    }

    static Stream<Shown> examples() {
        return commands(TREE)
                .flatMap(command -> section(
                                command.getParent() == null ? CommandTree.allCommandsHelp() : command.getUsageMessage(),
                                "Examples")
                        .stream()
                        .map(String::strip)
                        .filter(line -> !line.startsWith("#"))
                        .map(line -> new Shown(command.getCommandSpec().qualifiedName(), line)));
    }

    @Test
    void theRootHelpFitsOneScreen() {
        List<String> lines = help("--help").lines().toList();
        assertThat(lines).hasSizeLessThanOrEqualTo(45).allMatch(line -> line.length() <= 100);
        assertThat(lines.stream().filter(line -> line.startsWith("  "))).hasSizeBetween(25, 32);
        assertThat(lines.getLast()).contains("vt help --all");
    }

    @Test
    void helpAllNamesTheNestedResourceTypes() {
        assertThat(help("help", "--all")).isEqualTo(help("--help", "--all")).contains("hosts", "jobs", "Exit codes:");
    }

    @Test
    void helpAllListsEveryTopLevelCommandInExactlyOneGroup() {
        String help = help("help", "--all");
        List<String> listed = new ArrayList<>();
        for (HelpGroup group : HelpGroup.values()) {
            List<String> lines = section(help, group.title());
            assertThat(lines).as(group.title()).isNotEmpty();
            lines.stream()
                    .filter(line -> !line.startsWith("   "))
                    .forEach(line -> listed.add(line.strip().split(" ", 2)[0]));
        }
        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(TREE.getSubcommands().values().stream()
                        .map(CommandLine::getCommandName)
                        .distinct()
                        .toList());
    }

    @Test
    void theRootHelpIsTheSameHoweverItIsRequested() {
        assertThat(List.of(help(), help("-h"), help("--help", "deploy"))).containsOnly(help("--help"));
    }

    @Test
    void topLevelNamesAndAliasesAreUnique() {
        List<String> names = new ArrayList<>();
        for (HelpGroup group : HelpGroup.values()) {
            for (CommandDefinition command : REGISTRY.commands(group)) {
                names.add(command.name());
                names.addAll(command.aliases());
            }
        }
        assertThat(names).doesNotHaveDuplicates();
    }

    @Test
    void everyProviderIsInTheServiceFile() throws IOException {
        Path sources = Path.of(System.getProperty("vt.root"), "cli/src/main/java");
        List<String> declared = new ArrayList<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file).matches("(?s).* implements (Command|Resource)Provider .*")) {
                    declared.add(sources.relativize(file)
                            .toString()
                            .replace(".java", "")
                            .replace('/', '.'));
                }
            }
        }
        assertThat(CommandProvider.all().stream()
                        .map(provider -> provider.getClass().getName()))
                .containsExactlyInAnyOrderElementsOf(declared);
    }

    @Test
    void onlyTheInvokedCommandIsBuilt() {
        CommandLine root = CommandTree.forCommand(null, "volume");
        assertThat(root.getSubcommands()).containsOnlyKeys("volumes", "volume");
    }

    @Test
    void globalFlagsAreListedApartFromTheCommandsOwn() {
        String help = help("deploy", "--help");
        assertThat(String.join("\n", section(help, "Flags"))).contains("--wait").doesNotContain("--org", "--json");
        assertThat(String.join("\n", section(help, "Global flags")))
                .contains("--org", "--json")
                .doesNotContain("--wait");
    }

    @Test
    void aRedefinedGlobalFlagIsListedWithTheCommandsOwn() {
        String help = help("run", "--help");
        assertThat(section(help, "Flags")).anyMatch(line -> line.contains("--timeout"));
        assertThat(section(help, "Global flags")).noneMatch(line -> line.contains("--timeout"));
    }

    @Test
    void helpFitsInOneHundredColumnsExceptForExamples() {
        commands(TREE).forEach(command -> {
            String help = command.getUsageMessage();
            List<String> examples = section(help, "Examples");
            assertThat(help.lines().filter(line -> !examples.contains(line))).allMatch(line -> line.length() <= 100);
        });
    }

    @Test
    void theCommonCommandsHaveExamples() {
        assertThat(examples().map(Shown::command).distinct())
                .hasSizeGreaterThanOrEqualTo(30)
                .contains("vt launch", "vt deploy", "vt status", "vt logs", "vt secrets set", "vt vms create");
    }

    @ParameterizedTest
    @MethodSource("examples")
    void everyExampleParsesAsTheCommandThatShowsIt(Shown example) {
        Matcher command = VT_COMMAND.matcher(example.commandLine());
        assertThat(command.find()).isTrue();
        String[] arguments = WORD.matcher(command.group(1))
                .results()
                .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
                .toArray(String[]::new);
        CommandLine parsed = TREE.parseArgs(arguments).asCommandLineList().getLast();
        assertThat(parsed.getCommandSpec().userObject()).isNotInstanceOf(CommandTree.Parent.class);
        if (!example.command().equals("vt")) {
            assertThat(parsed.getCommandSpec().qualifiedName()).isEqualTo(example.command());
        }
    }
}
