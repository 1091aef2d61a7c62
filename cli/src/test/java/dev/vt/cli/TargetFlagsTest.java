package dev.vt.cli;

import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.GoldenCases.O;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.core.VtCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Each of {@code --org}, {@code --project}, {@code --app} and {@code --env} takes effect, is refused, or causes a warning. */
class TargetFlagsTest {
    private static final Path TESTS = Path.of(System.getProperty("vt.root"), "cli/src/test");
    private static final List<String> FLAGS = List.of("--org", "--project", "--app", "--env");

    @TempDir
    Path home;

    /** Repeats a successful golden case of each command with a target that does not exist. */
    @Test
    void noCommandSilentlyIgnoresATargetFlag() throws IOException {
        Map<String, GoldenCases.Case> cases = new TreeMap<>();
        for (GoldenCases.Case golden : GoldenCases.all()) {
            CommandLine command = commandOf(golden.command());
            if (command.getCommand() instanceof VtCommand
                    && !golden.command().contains("help")
                    && Files.readString(TESTS.resolve("golden/" + golden.name() + ".txt"))
                            .endsWith("-- exit 0\n")) {
                cases.putIfAbsent(command.getCommandSpec().qualifiedName(), golden);
            }
        }
        List<String> silent = new ArrayList<>();
        List<String> warned = new ArrayList<>(
                List.of(
                        "# The target flags that only cause a warning in a list. TargetFlagsTest checks this file; review each addition."));
        for (var each : cases.entrySet()) {
            List<String> unused = new ArrayList<>();
            for (String flag : FLAGS) {
                Invocation done = withAbsent(each.getValue(), flag);
                if (!(done.out() + done.err()).contains("absent") && !done.err().contains(flag)) {
                    silent.add(each.getKey() + " " + flag);
                }
                if (done.err().contains("warning: " + flag + " had no effect")) {
                    unused.add(flag);
                }
            }
            if (!unused.isEmpty() && each.getKey().matches(".* (list|query)")) {
                warned.add(each.getKey() + " " + String.join(" ", unused));
            }
        }
        Path reviewed = TESTS.resolve("contract/unfiltered-lists.txt");
        if (Boolean.getBoolean("vt.golden.write")) {
            Files.write(reviewed, warned);
        }
        assertThat(warned).containsExactlyElementsOf(Files.readAllLines(reviewed));
        assertThat(cases).hasSizeGreaterThan(250);
        // These apply the name without looking it up or printing it.
        assertThat(silent)
                .containsExactly(
                        "vt context create --org",
                        "vt context create --project",
                        "vt context create --app",
                        "vt context create --env",
                        "vt manifest show --env");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            apps list                                | 2
            apps list --project web                  | 1
            volumes list                             | 3
            volumes list --project web               | 1
            volumes list --app shop                  | 1
            volumes list --env prod                  | 1
            instances sessions list                  | 2
            instances sessions list --env prod       | 1
            postgres list                            | 2
            postgres list --project web              | 1
            postgres list --app shop                 | 1
            postgres list --env prod                 | 1
            """)
    void flagsFilterListsAndDefaultsDoNot(String command, int count) throws IOException {
        try (StubApi api = new StubApi()) {
            String database =
                    PostgresGoldens.READY.replaceFirst("\\{", "{\"project_id\":\"" + Fixtures.PROJECT + "\",");
            String session = Fixtures.execSession("granted");
            String volume = Fixtures.volume("in_use", Fixtures.attachment());
            String unattached = Fixtures.volume("available", "null");
            api.on("GET " + O + "/apps", page(Fixtures.app(), foreign(Fixtures.app(Fixtures.APP, "blog"))))
                    .on("GET " + O + "/databases", page(database, foreign(database)))
                    .on("GET " + O + "/exec-sessions", page(session, foreign(session)))
                    .on("GET " + O + "/volumes", page(volume, foreign(volume), foreign(unattached)));

            Invocation done = run(api, command + " --format ids");

            assertThat(done.err()).isEmpty();
            assertThat(done.out().lines())
                    .hasSize(count)
                    .filteredOn(id -> id.contains("_01k9"))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            apps delete shop --project other --yes         | 4 | app shop belongs to project web, not to other
            volumes delete shop-prod-data --env test --yes | 4 | belongs to env prod, not to test
            apps delete shop --env prod --cascade --yes    | 2 | it deletes the whole app
            site delete blog --env staging --yes           | 2 | SITE/ENV
            vms list --project web                         | 2 | VMs belong to the cluster
            """)
    void aMisleadingFlagChangesNothing(String command, int exit, String error) throws IOException {
        try (StubApi api = new StubApi()) {
            api.on("GET " + O + "/volumes", page(Fixtures.volume("in_use", Fixtures.attachment())));

            Invocation done = run(api, command);

            assertThat(done.err()).contains(error);
            assertThat(done.exit()).isEqualTo(exit);
            assertThat(api.calls()).allMatch(call -> call.startsWith("GET "));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            events query --project web               | project_id=prj_
            events query --app shop                  | app_id=app_
            running --app shop --env prod            | env_id=env_
            doctor --problems --project web          | project_id=prj_
            events tail --since 2001-01-01T00:00:00Z | stream?after_event_id=6
            events tail --limit 1                    | stream?after_event_id=8
            """)
    void filtersReachTheServer(String command, String parameter) throws IOException {
        try (StubApi api = new StubApi()) {
            api.on(
                    "GET " + O + "/events",
                    Fixtures.events(
                            Fixtures.event(7, "app.created", Fixtures.APP, "{}"),
                            Fixtures.event(9, "app.updated", Fixtures.APP, "{}")));

            Invocation.run(api.url(), home, "", List.of(command.split(" ")), Map.of("VT_ORG", "acme"));

            assertThat(api.calls().getLast()).contains(parameter);
        }
    }

    /** Changes every ID. */
    private static String foreign(String json) {
        return json.replace("_01k9", "_01k8");
    }

    private Invocation run(StubApi api, String command) {
        return Invocation.run(api.url(), home, "", List.of(command.split(" ")));
    }

    private Invocation withAbsent(GoldenCases.Case golden, String flag) throws IOException {
        Path directory = Files.createTempDirectory(home, "case");
        GoldenTest.prepare(directory);
        String line = golden.command()
                .replaceFirst(" " + flag + " \\S+", "")
                .replaceFirst("(?= -- )|$", " " + flag + " absent");
        try (StubApi api = new StubApi()) {
            golden.setup().accept(api);
            return Invocation.run(api.url(), directory, "A=secret-canary\n", List.of(line.split(" ")));
        }
    }

    private static CommandLine commandOf(String line) {
        CommandLine command = Commands.TREE;
        for (String word : CommandTree.withCurrentNames(List.of(line.split(" ")))) {
            CommandLine subcommand = command.getSubcommands().get(word);
            if (subcommand == null) {
                break;
            }
            command = subcommand;
        }
        return command;
    }
}
