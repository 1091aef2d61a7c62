package dev.vt.distribution.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.node.AgentOptions;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.server.recovery.BackupOptions;
import dev.vt.edge.EdgeOptions;
import dev.vt.identity.ServerAddress;
import dev.vt.kernel.AddressBlock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Tests help, usage errors, and the options that each role receives from its flags. */
class RoleCommandLineTest {
    private static final ServerAddress SERVER = new ServerAddress("::1", 1);

    @TempDir
    Path directory;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private static Object role(String line) {
        return switch (line.split(" ")[0]) {
            case "server" -> new ServerRole();
            case "admin" -> new AdminRole();
            case "agent" -> new AgentRole();
            case "edge" -> new EdgeRole();
            case "bench" -> new BenchRole();
            default -> throw new IllegalArgumentException(line);
        };
    }

    private static List<String> arguments(String line) {
        return Stream.of(line.split(" ")).skip(1).toList();
    }

    private static List<String> problems(String line) {
        return RoleCommandLine.parse(role(line), arguments(line)).problems();
    }

    private static <T> T parse(String line, Class<T> type) {
        RoleCommandLine.Parsed parsed = RoleCommandLine.parse(role(line), arguments(line));
        assertThat(parsed.problems()).isEmpty();
        return type.cast(parsed.command().getCommand());
    }

    private int run(String line) {
        printed.reset();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        return RoleCommandLine.run(role(line), arguments(line), out, out);
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "admin", "agent", "edge", "bench"})
    void everyCommandHasHelpThatDescribesEachFlag(String name) {
        checkHelp(RoleCommandLine.create(role(name)));
    }

    private void checkHelp(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        assertThat(run(spec.qualifiedName().substring("vt ".length()) + " --help"))
                .isZero();
        assertThat(printed.toString(UTF_8)).startsWith("Usage: vt ");
        assertThat(spec.usageMessage().description()).as(spec.qualifiedName()).isNotEmpty();
        spec.args().stream()
                .filter(argument -> !argument.hidden())
                .forEach(argument -> assertThat(argument.description())
                        .as("%s %s", spec.qualifiedName(), argument)
                        .isNotEmpty());
        command.getSubcommands().values().forEach(this::checkHelp);
    }

    @Test
    void helpIsNeverTakenForAValue() {
        assertThat(run("edge status --data-dir --help")).isZero();
        assertThat(printed.toString(UTF_8)).startsWith("Usage: vt edge status");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            edge                                                  | vt edge requires a command: enroll, run, status
            server rnu --data-dir d                               | unknown command rnu, did you mean run?
            admin keys forget --data-dir d                        | unknown command forget
            edge status --data-dri d                              | unknown flag --data-dri, did you mean --data-dir?
            edge status --data-dir                                | --data-dir requires a value
            edge run --probe=no                                   | --probe: expected no value
            edge run --data-dir d --server nowhere                | --server: expected HOST:PORT
            server backup --outt x                                | unknown flag --outt, did you mean --out?
            server backup --verify a --verify b                   | --verify is given twice
            server restore --data-dir d --from b --confirm c      | --confirm requires --from-survivor
            server restore --data-dir d --from b --to-event 0     | --to-event: expected an event id
            server restore --data-dir d --from-survivor --from b  | --from cannot be combined with --from-survivor
            server recover-operator                               | --data-dir is required
            admin keys combine --data-dir d                       | --from is required
            admin keys source --data-dir d /bin/cat               | expected either 'file' or '-- PROGRAM
            admin keys source file --data-dir d -- /bin/cat       | expected either 'file' or '-- PROGRAM
            """)
    void aUsageErrorIsExplainedAndExitsWithTwo(String line, String problem) {
        assertThat(run(line)).isEqualTo(2);
        assertThat(printed.toString(UTF_8)).startsWith("error: " + problem);
    }

    @Test
    void aStandbyShapeTakesEverySpellingOfASize() {
        AgentRole.StandbyConverter converter = new AgentRole.StandbyConverter();
        assertThat(converter.convert("count=2,memory=0.25G")).isEqualTo(converter.convert("memory=256Mi,count=2"));
    }

    @Test
    void allProblemsAreReportedTogether() {
        assertThat(problems("server run --liste --dev --listen 192.0.2.1:80 --grpc-listen x --postgres-url db"
                        + " --mode raft --mode direct"))
                .hasSize(6)
                .contains(
                        "unknown flag --liste, did you mean --listen?",
                        "--data-dir is required",
                        "--mode is given twice")
                .anyMatch(problem -> problem.contains("loopback"));
        assertThat(problems("agent run --data-dir d --run-dir r --server x --driver sim --driver container"
                        + " --pool a=dir:/a --pool a=dir:/b --standby memory=256Mi --standby memory=256Mi"))
                .hasSize(7);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server run --postgres-urll postgresql://vt:SECRET@db/vt",
                "server run --postgres-urll=postgresql://vt:SECRET@db/vt",
                "server run --postgres-url postgresql://vt:SECRET@db/a --postgres-url mysql://vt:SECRET@db/b",
                "server backup --postgres-url postgresql://vt:SECRET^@db/vt",
                "server run --dev=SECRET",
                "agent enroll --token SECRET",
                "agent run --allow-emulation=SECRET",
                "admin keys vt-share:SECRET",
                "admin keys split --threshold SECRET",
                "admin keys combine --data-dir d --from a vt-share:SECRET"
            })
    void errorsDoNotQuoteSecrets(String line) {
        assertThat(problems(line)).isNotEmpty().noneMatch(problem -> problem.contains("SECRET"));
    }

    @Test
    void anArgumentIsNeverReadFromAFile() throws IOException {
        Path file = Files.writeString(directory.resolve("arguments"), "other");
        assertThat(parse("edge status --data-dir @" + file, EdgeRole.Status.class).dataDir)
                .hasToString("@" + file);
    }

    @Test
    void edgeFlagsAndDefaults() {
        String required = "edge run --data-dir /d --server [::1]:1";
        assertThat(parse(required, EdgeRole.Run.class).options())
                .isEqualTo(new EdgeOptions(
                        Path.of("/d"),
                        List.of(SERVER),
                        InetAddress.ofLiteral("::"),
                        new InetSocketAddress("127.0.0.1", 0),
                        Duration.ofSeconds(5),
                        Optional.empty(),
                        true,
                        true,
                        false,
                        List.of(),
                        false,
                        Optional.empty(),
                        Optional.empty()));
        String all = required + " --listen-address ::1 --admin-listen [::1]:9 --unready-seconds 1 --drain-seconds 2"
                + " --no-client-limits --no-access-log --cut-addresses --accept-proxy-from 192.0.2.0/24 --probe --probe";
        assertThat(parse(all, EdgeRole.Run.class).options())
                .isEqualTo(new EdgeOptions(
                        Path.of("/d"),
                        List.of(SERVER),
                        InetAddress.ofLiteral("::1"),
                        new InetSocketAddress("::1", 9),
                        Duration.ofSeconds(1),
                        Optional.of(Duration.ofSeconds(2)),
                        false,
                        false,
                        true,
                        List.of(AddressBlock.parse("192.0.2.0/24")),
                        true,
                        Optional.empty(),
                        Optional.empty()));
    }

    @Test
    void agentFlagsAndDefaults() {
        String required = "agent run --data-dir /e --data-dir /d --run-dir /r --kernel-bundle /k --server [::1]:1";
        assertThat(parse(required, AgentRole.Run.class).options())
                .isEqualTo(new AgentOptions(
                        Path.of("/d"),
                        Path.of("/r"),
                        List.of(SERVER),
                        Path.of("/k"),
                        List.of("firecracker", "qemu"),
                        false,
                        false,
                        false,
                        "vtwg0",
                        Map.of("default", Path.of("/d/volumes"))));
        String all = required + " --driver container --allow-emulation --allow-weak-isolation --stop-vms-on-exit"
                + " --overlay-device wg --pool fast=dir:/p";
        assertThat(parse(all, AgentRole.Run.class).options())
                .isEqualTo(new AgentOptions(
                        Path.of("/d"),
                        Path.of("/r"),
                        List.of(SERVER),
                        Path.of("/k"),
                        List.of("container"),
                        true,
                        true,
                        true,
                        "wg",
                        Map.of("fast", Path.of("/p"))));
    }

    @Test
    void theServerGetsOnlyTheFlagsThatWereGiven() {
        assertThat(parse("server run --data-dir=/d --mode raft --advertise= --dev", ServerRole.Run.class)
                        .flags())
                .isEqualTo(Map.of("--data-dir", "/d", "--mode", "raft", "--advertise", "", "--dev", "true"));
    }

    @Test
    void backupAndRestoreFlags() {
        assertThat(parse("server backup --data-dir /d --out /b --passphrase-file /p", BackupCommands.Backup.class)
                        .options())
                .isEqualTo(new BackupOptions(
                        BackupOptions.Action.BACKUP,
                        Path.of("/d"),
                        Path.of("/b"),
                        Path.of("/p"),
                        null,
                        null,
                        BackupOptions.ALL_EVENTS,
                        ""));
        assertThat(parse("server backup --verify /b --master-key-file /m", BackupCommands.Backup.class)
                        .options())
                .isEqualTo(new BackupOptions(
                        BackupOptions.Action.VERIFY,
                        null,
                        Path.of("/b"),
                        null,
                        Path.of("/m"),
                        null,
                        BackupOptions.ALL_EVENTS,
                        ""));
        assertThat(parse(
                                "server restore --data-dir /d --from /b --to-event 7 --postgres-url postgres://db/vt",
                                BackupCommands.Restore.class)
                        .options())
                .isEqualTo(new BackupOptions(
                        BackupOptions.Action.RESTORE,
                        Path.of("/d"),
                        Path.of("/b"),
                        null,
                        null,
                        URI.create("postgres://db/vt"),
                        7,
                        ""));
        assertThat(parse("server restore --data-dir /d --from-survivor --confirm c", BackupCommands.Restore.class)
                        .options())
                .isEqualTo(new BackupOptions(
                        BackupOptions.Action.SURVIVE,
                        Path.of("/d"),
                        Path.of("/d"),
                        null,
                        null,
                        null,
                        BackupOptions.ALL_EVENTS,
                        "c"));
    }

    @Test
    void keyCommandsRotateSplitAndRestoreAKey() throws IOException {
        Path file = directory.resolve("master.key");
        MasterKeyFile.createIfAbsent(file, prefix -> "mk_1", new SecureRandom());
        assertThat(keys("add")).isZero();
        String added = keyIds(file).stream()
                .filter(id -> !id.equals("mk_1"))
                .findFirst()
                .orElseThrow();
        assertThat(keys("use " + added)).isZero();
        assertThat(keys("retire mk_1 --to DIR/old")).isZero();
        assertThat(keyIds(file)).containsExactly(added);
        assertThat(keys("add --from DIR/old")).isZero();

        assertThat(keys("split --threshold 3 --to DIR/a --to DIR/b --to DIR/c")).isZero();
        Files.move(file, directory.resolve("copy"));
        assertThat(keys("list")).isEqualTo(4);
        assertThat(keys("combine --from DIR/a --from DIR/b")).isEqualTo(2);
        assertThat(keys("combine --from DIR/a --from DIR/b --from DIR/c")).isZero();

        assertThat(keys("source -- /bin/cat -- DIR/copy")).isZero();
        assertThat(keys("add")).isEqualTo(5);
        assertThat(keys("source file")).isZero();
        assertThat(keyIds(file)).containsExactlyInAnyOrder("mk_1", added);
        assertThat(MasterKeyFile.open(file).primaryKeyId()).isEqualTo(added);
    }

    private static List<String> keyIds(Path file) throws IOException {
        return Pattern.compile("mk_\\w+")
                .matcher(Files.readString(file))
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    private int keys(String words) {
        String line = "admin keys " + words.replaceFirst("^\\w+", "$0 --data-dir DIR");
        return run(line.replace("DIR", directory.toString()));
    }
}
