package dev.vt.distribution;

import static dev.vt.distribution.JavaStrings.VALUE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.CommandTree;
import dev.vt.distribution.command.RoleCommand;
import dev.vt.distribution.command.RoleCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Checks every {@code vt} command in the strings of all modules against the real command trees. A command in a hint must
 * be complete, so that it can be pasted. Any other mention must only name commands and flags that exist.
 */
class HintsTest {
    private static final Path ROOT = Path.of(System.getProperty("vt.root"));
    private static final CommandLine CLIENT = CommandTree.full();
    private static final Pattern COMMAND =
            Pattern.compile("(?<![\\w/.-])vt ([a-z].*?)(?=$|[,;:.](?: |$)|\\n| [|>&(]|[')`](?:[ .,]|$))");
    /** A computed part directly after a word, which may hold further flags. */
    private static final String ATTACHED = VALUE + "+";

    private static final Pattern WORD = Pattern.compile("'[^']*'?|\\S+");
    private static final Pattern TAKES_HINT = Pattern.compile(
            "(?s).*(withHint|withFix|Next|\\.hint|out\\.skip|CliError\\.(of|usage)|Check\\.(fail|warn))");

    @Test
    void everyCommandInTheSourcesParses() throws IOException {
        List<String> problems = new ArrayList<>();
        int hints = 0;
        for (JavaStrings.Found string : JavaStrings.of(sources())) {
            Matcher command = COMMAND.matcher(string.text());
            while (command.find()) {
                boolean pasted = TAKES_HINT.matcher(string.callee()).matches()
                        && string.text().substring(0, command.start()).matches("(?s)|.*[:|] ");
                hints += pasted ? 1 : 0;
                problem(command.group(1), pasted)
                        .ifPresent(
                                problem -> problems.add(string.file() + ": vt " + command.group(1) + ": " + problem));
            }
        }
        assertThat(hints).isGreaterThan(150);
        assertThat(problems).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "network-policys list,unknown command",
        "volumes lst,unknown command",
        "builds the directory of vt.toml,unknown command",
        "jobs get ID,it is now vt sites jobs describe ID",
        "volumes,needs a subcommand",
        "deploy --destructive,unknown flag",
        "nodes drain --force,needs more arguments",
        "volumes move data,needs --to",
        "rollback --to,needs a value",
        "status prod,too many arguments",
        "agent enroll --data-dir DIR,needs --server"
    })
    void aBrokenHintIsFound(String command, String expected) {
        assertThat(problem(command, true))
                .hasValueSatisfying(problem -> assertThat(problem).contains(expected));
    }

    static Optional<String> problem(String line, boolean pasted) {
        Deque<String> words = new ArrayDeque<>(WORD.matcher(line.replaceAll("(?<=[a-z])" + VALUE + "+", " " + ATTACHED))
                .results()
                .map(word -> word.group())
                .toList());
        if (words.getFirst().equals("help")) {
            return Optional.empty();
        }
        List<String> typed = List.copyOf(words);
        List<String> current = CommandTree.withCurrentNames(typed);
        // A single word in prose, as in "vt token", is not a command.
        if (!current.equals(typed) && (pasted || typed.size() > 1)) {
            return Optional.of("unknown command; it is now vt " + String.join(" ", current));
        }
        CommandLine command = CLIENT;
        Optional<Role> role = Role.of(words.getFirst());
        if (role.isPresent() && !line.matches("(server (status|leave)|image push)\\b.*")) {
            command = RoleCommandLine.create(role.get().command());
            words.removeFirst();
        }
        while (!words.isEmpty() && command.getSubcommands().containsKey(words.getFirst())) {
            command = Objects.requireNonNull(command.getSubcommands().get(words.removeFirst()));
        }
        boolean computed = !words.isEmpty() && words.getFirst().startsWith(VALUE);
        boolean group = !command.getSubcommands().isEmpty() && !isRunnable(command);
        if (group) {
            return !pasted || computed || words.contains("--help")
                    ? Optional.empty()
                    : Optional.of(words.isEmpty() ? "needs a subcommand" : "unknown command " + words.getFirst());
        }
        return arguments(command.getCommandSpec(), words, pasted);
    }

    private static boolean isRunnable(CommandLine command) {
        return command.getCommand() instanceof Callable || command.getCommand() instanceof RoleCommand;
    }

    private static Optional<String> arguments(CommandSpec spec, Deque<String> words, boolean pasted) {
        List<OptionSpec> missing = new ArrayList<>(
                spec.options().stream().filter(OptionSpec::required).toList());
        boolean computed = false;
        int positional = 0;
        while (!words.isEmpty() && !words.getFirst().equals("--")) {
            String word = words.removeFirst();
            computed |= word.equals(ATTACHED);
            if (!word.startsWith("--")) {
                positional++;
                continue;
            }
            OptionSpec option = spec.findOption(word.split("=", 2)[0]);
            if (option == null) {
                return Optional.of("unknown flag " + word);
            }
            if (option.usageHelp()) {
                return Optional.empty();
            }
            missing.remove(option);
            if (option.arity().min() > 0 && !word.contains("=") && words.pollFirst() == null && pasted) {
                return Optional.of(word + " needs a value");
            }
        }
        if (!pasted || computed) {
            return Optional.empty();
        }
        if (!missing.isEmpty()) {
            return Optional.of("needs " + missing.getFirst().longestName());
        }
        if (positional
                < spec.positionalParameters().stream()
                        .mapToInt(argument -> argument.arity().min())
                        .sum()) {
            return Optional.of("needs more arguments");
        }
        boolean unlimited = spec.positionalParameters().stream().anyMatch(argument -> argument.isMultiValue());
        return !unlimited && positional > spec.positionalParameters().size()
                ? Optional.of("too many arguments")
                : Optional.empty();
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.list(ROOT)) {
            for (Path main : modules.map(module -> module.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(main)) {
                    for (Path file : files.filter(path -> path.toString().endsWith(".java"))
                            .toList()) {
                        if (Files.readString(file).contains("vt ")) {
                            sources.add(file);
                        }
                    }
                }
            }
        }
        return sources;
    }
}
