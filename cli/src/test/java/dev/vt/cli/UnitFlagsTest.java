package dev.vt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.core.Globals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Checks that every flag for a duration or a size accepts the forms in docs/guides/command-line.md. Each flag is added to
 * a successful golden case of its command, and equal values must produce equal requests.
 */
class UnitFlagsTest {
    private static final Path GOLDEN = Path.of(System.getProperty("vt.root"), "cli/src/test/golden");
    private static final List<GoldenCases.Case> CASES = GoldenCases.all();
    private static final List<String> DURATIONS = List.of("1h", "0.5h30m", "3600s", "60 minutes");

    /** Spellings of one value, by the flag's label. */
    private static final Map<String, List<String>> SPELLINGS = Map.of(
            "DURATION",
            DURATIONS,
            "DURATION|off",
            DURATIONS,
            "PERIOD",
            DURATIONS,
            "TIME",
            DURATIONS,
            "SECONDS",
            List.of("90", "1.5m", "1m30s"),
            "DAYS",
            List.of("14", "14d", "2 weeks"),
            "SIZE",
            List.of("1536Mi", "1536mb", "1.5G", "1.5 GiB"),
            "MB",
            List.of("512", "512Mi", "0.5 GiB"));

    /** @param commands the commands that share this declaration of the flag */
    record Flag(OptionSpec option, List<CommandSpec> commands) {
        boolean isGlobal() {
            return option.userObject() instanceof Field field && field.getDeclaringClass() == Globals.class;
        }

        @Override
        public String toString() {
            return commands.getFirst().qualifiedName() + " " + option.longestName();
        }
    }

    @TempDir
    Path home;

    static Stream<Flag> flags() {
        Map<Object, Flag> byField = new LinkedHashMap<>();
        Commands.all()
                .forEach(command -> command.options().stream()
                        .filter(option -> SPELLINGS.containsKey(option.paramLabel()))
                        .forEach(option -> byField.computeIfAbsent(
                                        option.userObject(), _ -> new Flag(option, new ArrayList<>()))
                                .commands()
                                .add(command)));
        return byField.values().stream();
    }

    @Test
    void everyFlagThatIsNamedAfterAUnitHasALabelThatThisTestKnows() {
        assertThat(Commands.all()
                        .flatMap(command -> command.options().stream())
                        .filter(option -> option.arity().max() > 0)
                        .filter(option -> option.longestName()
                                .matches(".*-(days|hours|seconds|timeout|expires|size|memory|every|since)"))
                        .filter(option -> !SPELLINGS.containsKey(option.paramLabel()))
                        .map(OptionSpec::longestName))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("flags")
    void everySpellingOfAValueSendsTheSameRequests(Flag flag) throws IOException {
        GoldenCases.Case golden = CASES.stream()
                .filter(candidate -> flag.commands().stream().anyMatch(command -> runs(candidate, command)))
                .filter(UnitFlagsTest::succeeds)
                // A global flag needs a command that sends requests.
                .filter(candidate -> !flag.isGlobal() || candidate.command().equals("apps list"))
                .min((a, b) -> Boolean.compare(!mentions(a, flag), !mentions(b, flag)))
                .orElse(null);
        Files.writeString(home.resolve("secret.txt"), "secret-canary");
        List<List<String>> requests = new ArrayList<>();
        for (String value : Objects.requireNonNull(SPELLINGS.get(flag.option().paramLabel()))) {
            try (StubApi api = new StubApi()) {
                String command = golden == null ? withoutGolden(flag) : golden.command();
                if (golden != null) {
                    golden.setup().accept(api);
                }
                Invocation done = Invocation.run(
                        api.url(), home, "", with(command, flag.option().longestName(), value));
                assertThat(done.exit())
                        .as("%s with %s: %s", command, value, done.err())
                        .isIn(golden == null ? List.of(0, 4) : List.of(0));
                assertThat(api.violations()).isEmpty();
                requests.add(api.calls());
            }
        }
        assertThat(requests.getFirst()).isNotEmpty();
        assertThat(requests).containsOnly(requests.getFirst());
    }

    /** Without a golden case, the command runs until the stub reports that the resource does not exist. */
    private static String withoutGolden(Flag flag) {
        CommandSpec command = flag.commands().getFirst();
        return command.qualifiedName().substring("vt ".length())
                + " x".repeat(command.positionalParameters().size());
    }

    private static boolean runs(GoldenCases.Case golden, CommandSpec command) {
        return ("vt " + golden.command() + " ").startsWith(command.qualifiedName() + " ");
    }

    private static boolean mentions(GoldenCases.Case golden, Flag flag) {
        return golden.command().contains(" " + flag.option().longestName() + " ");
    }

    private static boolean succeeds(GoldenCases.Case golden) {
        try {
            String transcript = Files.readString(GOLDEN.resolve(golden.name() + ".txt"));
            // These cases need no manifest in the working directory.
            return transcript.endsWith("-- exit 0\n")
                    && !golden.command().matches("(deploy|launch|plan|manifest|settings|context|doctor|version)\\b.*");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> with(String command, String flag, String value) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        if (words.contains(flag)) {
            words.set(words.indexOf(flag) + 1, value);
        } else {
            words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), List.of(flag, value));
        }
        return words;
    }
}
