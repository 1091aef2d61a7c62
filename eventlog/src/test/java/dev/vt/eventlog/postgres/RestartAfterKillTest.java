package dev.vt.eventlog.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts the server on what a kill can leave behind. The tests share one cluster, because initdb takes seconds. */
class RestartAfterKillTest {
    @TempDir
    static Path home;

    private final List<ProcessHandle> processes = new ArrayList<>();

    @BeforeAll
    static void createCluster() {
        try (EmbeddedPostgres postgres = start()) {
            postgres.database("vt");
        }
    }

    @AfterEach
    void cleanUp() throws IOException {
        processes.forEach(ProcessHandle::destroyForcibly);
        Files.deleteIfExists(pidFile());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0\0", "x\ny\nz\n\u00ff\n"})
    void aDamagedPidFileIsReplaced(String content) throws Exception {
        writePidFile(content);
        assertStarts();
    }

    @Test
    void aProcessThatReusesTheIdIsLeftAlone() throws Exception {
        Process other = inDataDirectory("exec sleep 600");
        writePidFile(other.pid() + "\n/data\n0\n1\n");
        assertStarts();
        assertThat(other.isAlive()).isTrue();
    }

    @Test
    void aServerThatIsNotReapedDoesNotPreventTheStart() throws Exception {
        ProcessHandle server = serverThatIsNeverReaped();
        server.destroyForcibly();
        await(() -> PostmasterPid.ofLiving(home.resolve("data")).isEmpty());
        assertStarts();
    }

    @Test
    void theExitOfAnAdoptedServerIsNoticedBeforeItIsReaped() throws Exception {
        ProcessHandle server = serverThatIsNeverReaped();
        try (EmbeddedPostgres postgres = start()) {
            try {
                assertThat(postgres.pid()).isEqualTo(server.pid());
                server.destroyForcibly();
                await(() -> postgres.pid() != server.pid());
            } finally {
                processes.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    @Test
    void aBackendThatOutlivesItsServerIsKilled() throws Exception {
        EmbeddedPostgres killed = start();
        killed.abandon();
        ProcessHandle server = track(killed.pid());
        try (Connection connection = killed.address("vt").connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_backend_pid()")) {
            assertThat(row.next()).isTrue();
            // Like a busy backend, a stopped one does not notice that the server has died.
            long backend = track(row.getLong(1)).pid();
            assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + backend)
                            .start()
                            .waitFor())
                    .isZero();
            server.destroyForcibly();
            server.onExit().get(30, TimeUnit.SECONDS);

            assertStarts();
            assertThat(Files.exists(Path.of("/proc/" + backend + "/cwd"))).isFalse();
        }
    }

    @Test
    void aSessionInSingleUserModeKeepsItsLock() throws Exception {
        Path program =
                PostgresBinaries.forCluster(home.resolve("data")).directory().resolve("postgres");
        Process session = inDataDirectory("exec " + program + " --single -D . vt");
        await(() -> Files.exists(pidFile()) && Files.size(pidFile()) > 0);

        assertThatThrownBy(RestartAfterKillTest::start).hasMessageContaining("\"postmaster.pid\" already exists");
        session.getOutputStream().close();
        assertThat(session.waitFor()).isZero();
    }

    private ProcessHandle serverThatIsNeverReaped() throws Exception {
        start().close();
        inDataDirectory(Files.readString(home.resolve("data/postmaster.opts")).strip() + " & exec sleep 600");
        await(() -> Files.exists(pidFile()) && Files.readString(pidFile()).contains("ready"));
        return track(PostmasterPid.ofLiving(home.resolve("data")).orElseThrow().pid());
    }

    /** Runs a script as the database's user. */
    private Process inDataDirectory(String script) throws IOException {
        Process process = new ProcessBuilder(
                        UnprivilegedUser.forHome(home).command(List.of("sh", "-c", "cd data; echo; " + script)))
                .directory(home.toFile())
                .start();
        processes.add(process.toHandle());
        assertThat(process.getInputStream().read()).isEqualTo('\n');
        return process;
    }

    private ProcessHandle track(long pid) {
        processes.add(ProcessHandle.of(pid).orElseThrow());
        return processes.getLast();
    }

    private static EmbeddedPostgres start() {
        return EmbeddedPostgres.start(new EmbeddedPostgres.Config(home, false, true, 20));
    }

    private static void assertStarts() throws SQLException {
        try (EmbeddedPostgres postgres = start();
                Connection connection = postgres.address("vt").connect()) {
            assertThat(connection.isValid(30)).isTrue();
        }
    }

    private static Path pidFile() {
        return home.resolve("data/postmaster.pid");
    }

    private static void writePidFile(String content) throws IOException {
        UnprivilegedUser.forHome(home).own(Files.writeString(pidFile(), content, StandardCharsets.ISO_8859_1));
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.call()) {
            assertThat(System.nanoTime()).as("the condition holds in time").isLessThan(deadline);
            Thread.sleep(20);
        }
    }
}
