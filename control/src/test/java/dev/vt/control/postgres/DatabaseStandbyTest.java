package dev.vt.control.postgres;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.TestNode;
import dev.vt.images.DurableFiles;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes the primary of a database with two real members, under writes. */
@Tag("roles")
@SuppressWarnings("NullAway.Init")
class DatabaseStandbyTest extends RunningDatabases {
    private static final String COPYING = "copying all data";

    private record Commit(int number, Instant sent, Instant acknowledged) {}

    private final List<Commit> commits = new CopyOnWriteArrayList<>();
    private final AtomicBoolean writing = new AtomicBoolean(true);
    private LocalNode second;
    private Thread writer;
    private String main;

    @Override
    Path binaries() throws IOException {
        return LocalNode.installedBinaries();
    }

    @Override
    int port(String path) throws IOException {
        String instance = get(path).path("instance_id").asText();
        return (node.runs(instance) ? node : second).port(instance);
    }

    @BeforeEach
    void createPair() throws Exception {
        second = new LocalNode(server, binaries(), "node-2");
        node.pairWith(second);
        main = create("main");
        sql(main, "CREATE TABLE ledger (n int)");
        assertThat(shop.client().put(main + "/standby", Json.object()).status()).isEqualTo(200);
        awaitSync(primary());
        List<Integer> ports = List.of(node.port(node.first()), second.port(second.first()));
        String password = password(main);
        writer = Thread.ofPlatform().daemon().start(() -> write(ports, password));
    }

    @AfterEach
    void stopPair() throws Exception {
        writing.set(false);
        second.close();
    }

    /** Tries both members, so a commit on the wrong one would be noticed as lost. */
    private void write(List<Integer> ports, String password) {
        int number = 0;
        for (int attempt = 0; writing.get(); attempt++) {
            try (Connection connection = connect(ports.get(attempt % 2), password);
                    Statement statement = connection.createStatement()) {
                while (writing.get()) {
                    Instant sent = Instant.now();
                    number++;
                    statement.execute("INSERT INTO ledger VALUES (" + number + ")");
                    commits.add(new Commit(number, sent, Instant.now()));
                    LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
                }
            } catch (SQLException down) {
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }
    }

    private static Connection connect(int port, String password) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/app", "admin", password);
    }

    @Test
    void noChangeOfThePrimaryLosesACommitCopiesTheDataOrLeavesAGap() throws Exception {
        LocalNode a = primary();
        LocalNode b = other(a);
        shop.client().put(main + "/attachments/" + shop.envId(), Json.object());
        assertReadsGoTo(b);
        TestNode.await(
                "the standby's port is open",
                () -> requireNonNull(requireNonNull(b.plan()).network()).allowances().stream()
                        .anyMatch(
                                allowance -> allowance.fromEnvId().equals(shop.envId()) && allowance.port() == 20001));
        List<Instant> times = new ArrayList<>();

        // Only the standby can store the WAL from before these two switchovers.
        Path away = Files.move(store, temporary.resolve("away"));
        a.asSuperuser(a.first(), "SELECT pg_switch_wal(); ALTER SYSTEM SET max_connections = 150; CHECKPOINT;");
        times.add(afterACommit());
        switchOver();
        awaitSync(b);
        afterACommit();
        switchOver();
        awaitSync(a);
        Files.move(away, store);
        assertReadsGoTo(b);

        a.kill(a.first());
        times.add(Instant.now());
        afterACommit();
        a.revive(a.first());
        awaitSync(b);
        assertThat(log(a)).contains("no rewind required", "rewinding from last common checkpoint");

        killWhenPromoted(a);
        times.add(afterACommit());
        assertThat(primary()).isSameAs(b);
        a.revive(a.first());
        awaitSync(b);
        switchOver();
        awaitSync(a);
        assertReadsGoTo(b);
        times.add(afterACommit());

        writing.set(false);
        writer.join();
        assertCommits(main, Instant.now());
        assertThat(log(a) + log(b)).containsOnlyOnce(COPYING);
        assertThat(await(main, restorableTo(times.getLast())).path("backup").has("gaps"))
                .isFalse();
        assertThat(objects(main, "base")).hasSize(1);
        for (int i = times.size() - 1; i >= 0; i--) {
            String copy = restore(
                    main,
                    Json.object()
                            .put("name", "copy-" + i)
                            .put("time", times.get(i).toString()),
                    "ready");
            assertCommits(copy, times.get(i));
            shop.client().delete(copy);
        }
        assertThat(problems()).doesNotContain("database_backup");

        shop.client().delete(main + "/standby");
        TestNode.await("reads go to the primary", () -> readers(a).equals(List.of(a.first() + ":5432")));
    }

    @Test
    void aFailedRewindBecomesACopyAndAPromotionCanBeForcedBack() throws Exception {
        LocalNode a = primary();
        LocalNode b = other(a);
        Path wal = a.home(a.first()).resolve("data/pg_wal");
        a.kill(a.first());
        DurableFiles.deleteTree(wal);
        afterACommit();
        a.revive(a.first());
        awaitSync(b);
        assertThat(log(a)).contains("cannot rewind", COPYING);

        killWhenPromoted(a);
        ObjectNode force = Json.object().put("force", true);
        assertThat(shop.client().post(main + "/switchover", force).toString()).contains("vt nodes fence");
        a.close();
        server.nodeIsLost(a.id());
        assertThat(server.operator()
                        .post("/v1/nodes/" + a.id() + "/fence", Json.object())
                        .code())
                .isEmpty();
        assertThat(shop.client().post(main + "/switchover", force).code()).isEmpty();
        Instant time = afterACommit();
        await(main, restorableTo(time));
        assertCommits(restore(main, Json.object().put("name", "copy").put("time", time.toString()), "ready"), time);
    }

    /** Starts a switchover, and kills the new primary when it runs on its own timeline but the leader does not know that. */
    private void killWhenPromoted(LocalNode standby) throws IOException {
        Path data = standby.home(standby.first()).resolve("data");
        standby.killAfter(command -> {
            boolean promoting = command.getArgvList().getLast().contains(",promoting,");
            if (promoting) {
                TestNode.await("the promotion", () -> !Files.exists(data.resolve("standby.signal")));
                // Gives the writer time to try it.
                LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
            }
            return promoting;
        });
        switchOver();
        await(main, _ -> !standby.runs(standby.first()));
    }

    private void assertCommits(String path, Instant time) throws Exception {
        Set<Integer> stored = Stream.of(
                        sql(path, "SELECT string_agg(n::text, ',') FROM ledger").split(",", -1))
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
        assertThat(commits.stream()
                        .filter(commit -> stored.contains(commit.number())
                                ? commit.sent().isAfter(time)
                                : commit.acknowledged().isBefore(time)))
                .as("the commits that are wrong at %s", time)
                .isEmpty();
    }

    private void assertReadsGoTo(LocalNode standby) throws Exception {
        TestNode.await(
                "reads go to the standby",
                () -> readers(standby).toString().matches("." + standby.first() + ":200\\d\\d."));
        afterACommit();
        String query = "SELECT FROM ledger WHERE pg_is_in_recovery() AND n = "
                + commits.getLast().number();
        Path pidFile = standby.home(standby.first()).resolve("data/postmaster.pid");
        TestNode.await("the standby returns the row", () -> {
            try (Connection connection =
                            connect(Integer.parseInt(Files.readAllLines(pidFile).get(3)), password(main));
                    Statement statement = connection.createStatement()) {
                return statement.executeQuery(query).next();
            } catch (IOException | SQLException restarting) {
                return false;
            }
        });
    }

    /** Returns the targets of the read URL in a node's plan. */
    private static List<String> readers(LocalNode of) {
        return requireNonNull(requireNonNull(of.plan()).network()).environments().stream()
                .filter(env -> env.label().contains(".pg-main."))
                .flatMap(env -> env.members().stream())
                .flatMap(member ->
                        Stream.ofNullable(member.alias()).map(alias -> member.instanceId() + ":" + alias.targetPort()))
                .toList();
    }

    private Instant afterACommit() {
        Instant since = Instant.now();
        await(main, _ -> !commits.isEmpty() && commits.getLast().sent().isAfter(since));
        return Instant.now();
    }

    private void switchOver() {
        assertThat(shop.client().post(main + "/switchover", Json.object()).code())
                .isEmpty();
    }

    private void awaitSync(LocalNode primary) {
        await(
                main,
                database -> database.at("/standby/serves_reads").asBoolean()
                        && primary.runs(database.path("instance_id").asText()));
    }

    private LocalNode primary() {
        return get(main).path("node").asText().equals("node-1") ? node : second;
    }

    private LocalNode other(LocalNode one) {
        return one.equals(node) ? second : node;
    }

    private static String log(LocalNode of) throws IOException {
        return Files.readString(of.home(of.first()).resolve("log"));
    }
}
