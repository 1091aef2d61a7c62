package dev.vt.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.vt.agent.boot.TapNames;
import dev.vt.agent.testing.AgentProcess;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.FakeServer;
import dev.vt.agent.testing.KernelBundles;
import dev.vt.agent.testing.TestImages;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.LogQuery;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.proto.InstanceStatus;
import dev.vt.api.proto.OpenExec;
import dev.vt.api.proto.OpenLogs;
import dev.vt.api.proto.ToNode;
import dev.vt.kernel.Json;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * End-to-end tests of a node with a real instance, for any driver: image pull, network, boot, health checks over IPv6,
 * exec, logs, secrets, agent restart and cleanup. Needs root and a kernel bundle.
 */
abstract class AgentOnVms {
    static final Duration BOOT = Duration.ofSeconds(90);
    static final long PID = ProcessHandle.current().pid();
    static final String NODE = "node_test" + PID;
    private static final int AT_ONCE = 4;

    @TempDir
    Path directory;

    Path runDir;
    FakeServer server;
    TestImages images;
    AgentProcess agent;

    /** The name of the driver that the node offers. */
    abstract String driver();

    /** The subdirectory of the data and run directories that holds the driver's VMs. */
    abstract String directoryOfVms();

    @BeforeEach
    void start() throws Exception {
        runDir = Files.createTempDirectory(Path.of("/dev/shm"), "vt-agent");
        Files.setPosixFilePermissions(runDir, PosixFilePermissions.fromString("rwx--x--x")); // as vt agent run does
        server = new FakeServer();
        images = new TestImages(directory);
        server.pullToken = TestImages.TOKEN;
        Path data = Files.createDirectories(directory.resolve("data"));
        agent = new AgentProcess(data, runDir, server.address(), KernelBundles.find(), NODE, driver());
        agent.start();
        // The first agent runs the drivers' self-tests before it connects.
        Await.until("the agent is there", BOOT, () -> !server.hellos.isEmpty());
    }

    @AfterEach
    void stop() throws Exception {
        agent.remove();
        images.close();
        server.close();
    }

    @Test
    void bootsServesExecutesLogsSurvivesAKilledAgentAndLeavesNothing() throws Exception {
        String id = "inst_" + String.format("%026d", PID);
        server.secrets.put("secver_1", "# VT_SECRETS_V1\nDATABASE_PASSWORD=correct-horse\n".getBytes(UTF_8));
        Workloads web = images.workload(id).tcpHealth(8080).secrets("secver_1");
        server.send(Workloads.plan(NODE, 1, false, web.running(1)));
        InstanceStatus ready = server.awaitStatus(id, "ready", BOOT);
        System.out.println("timings " + ready.getTimingsJson().toStringUtf8());
        assertThat(get(web)).contains("200 OK").endsWith("hello from a microvm\n");

        FakeServer.ExecCall exec = exec(id, "exec_1", false, "/bin/sh", "-c", "id -u; echo $GREETING >&2; exit 7");
        Await.until("exit frame", () -> !exec.text(0x11).isEmpty());
        assertThat(exec.text(0x02)).isEqualTo("1000\n");
        assertThat(exec.text(0x03)).isEqualTo("hello\n");
        assertThat(Json.parse(exec.text(0x11)).path("exit_code").asInt()).isEqualTo(7);

        FakeServer.ExecCall secret = exec(id, "exec_2", false, "/bin/cat", "/run/secrets/platform.env");
        Await.until("exit frame", () -> !secret.text(0x11).isEmpty());
        assertThat(secret.text(0x02)).isEqualTo("# VT_SECRETS_V1\nDATABASE_PASSWORD=correct-horse\n");

        assertThat(lines(id, "logs_1")).contains("serving hello");

        agent.kill();
        assertThat(get(web)).contains("200 OK");
        server.statuses.clear();
        server.hellos.clear();
        agent.start();
        Await.until("agent back", Duration.ofSeconds(30), () -> !server.hellos.isEmpty());
        assertThat(server.hellos.getFirst().getCursorEventId()).isEqualTo(1);
        FakeServer.ExecCall again = Await.value("exec after adoption", Duration.ofSeconds(30), () -> {
            FakeServer.ExecCall call = exec(id, "exec_" + System.nanoTime(), false, "/bin/echo", "still here");
            Await.until("exit frame", () -> !call.text(0x11).isEmpty());
            return Optional.of(call).filter(c -> c.text(0x02).equals("still here\n"));
        });
        assertThat(again.text(0x11)).contains("exited");
        assertThat(server.statuses)
                .as("nothing changed, so nothing is reported")
                .isEmpty();
        assertThat(agent.log()).contains("instance adopted instance=" + id + " boot=" + ready.getBootId());
        assertThat(lines(id, "logs_2")).contains("serving hello");

        server.send(Workloads.plan(NODE, 2, false));
        InstanceStatus stopped = server.awaitStatus(id, "stopped", Duration.ofSeconds(30));
        assertThat(stopped.getBootId()).isEqualTo(ready.getBootId());
        Await.until(
                "forgotten",
                () -> list(directory.resolve("data/objects/instance")).isEmpty());
        assertThat(leftovers(id)).isEmpty();
    }

    @Test
    void aStockImageSeesWhatItSeesUnderDocker() throws Exception {
        new StockImageScenario(this).run();
    }

    /** Runs a script in the guest and returns its standard output. */
    String shell(String id, String script) {
        FakeServer.ExecCall call = exec(id, "exec_" + System.nanoTime(), false, "/bin/sh", "-c", script);
        Await.until("exit frame", BOOT, () -> !call.text(0x11).isEmpty());
        return call.text(0x02);
    }

    FakeServer.ExecCall exec(String id, String execId, boolean tty, String... argv) {
        server.send(ToNode.newBuilder()
                .setOpenExec(OpenExec.newBuilder()
                        .setExecId(execId)
                        .setInstanceId(id)
                        .addAllArgv(List.of(argv))
                        .setTty(tty)
                        .setCols(80)
                        .setRows(24))
                .build());
        return Await.value("exec dialled", Duration.ofSeconds(20), () -> Optional.ofNullable(server.execs.get(execId)));
    }

    List<String> lines(String id, String queryId) {
        LogQuery query = new LogQuery(List.of(id), null, null, null, null, null, Map.of(), false);
        server.send(ToNode.newBuilder()
                .setOpenLogs(
                        OpenLogs.newBuilder().setQueryId(queryId).setQueryJson(ByteString.copyFrom(Json.bytes(query))))
                .build());
        Await.until("log query answered", () -> server.logs.containsKey(queryId) && server.logs.get(queryId).ended);
        return server.logs.get(queryId).lines();
    }

    /**
     * Checks for leaks over many cycles; {@code ./dev test soak} runs a thousand. Logs outlive their instance by design
     * and are not counted.
     */
    @Test
    @Tag("matrix")
    void instancesComeAndGoAndTheNodeDoesNotGrow() throws Exception {
        int cycles = Integer.getInteger("vt.cycles", 8);
        cycle(0, AT_ONCE);
        int descriptors = agent.descriptors();
        long heap = agent.liveBytes();
        long files = files();
        cycle(AT_ONCE, cycles);
        long heapAfter = agent.liveBytes();
        System.out.printf(
                "%d cycles on %s: descriptors %d -> %d, files %d -> %d, heap %d -> %d KiB%n",
                cycles, driver(), descriptors, agent.descriptors(), files, files(), heap >> 10, heapAfter >> 10);
        Await.until("descriptors as before", BOOT, () -> agent.descriptors() <= descriptors + 4);
        Await.until("files as before", BOOT, () -> files() <= files);
        assertThat(heapAfter).isLessThan(heap + (3 << 20));
    }

    private void cycle(int first, int count) throws Exception {
        for (int n = first; n < first + count; n += AT_ONCE) {
            List<Workloads> webs = IntStream.range(n, n + AT_ONCE)
                    .mapToObj(i -> images.workload("inst_%020d%06d".formatted(PID, i))
                            .tcpHealth(8080)
                            .start("snapshot"))
                    .toList();
            server.send(Workloads.plan(
                    NODE, n + 1, true, webs.stream().map(web -> web.running(1)).toArray(Assignment[]::new)));
            webs.forEach(web -> server.awaitStatus(web.id(), "ready", BOOT));
            server.send(Workloads.plan(
                    NODE,
                    n + 2,
                    true,
                    webs.stream()
                            .map(web -> web.desired(2, DesiredState.STOPPED))
                            .toArray(Assignment[]::new)));
            webs.forEach(web -> server.awaitStatus(web.id(), "stopped", BOOT));
            server.send(Workloads.plan(NODE, n + 3, true));
            Await.until(
                    "forgotten",
                    BOOT,
                    () -> list(directory.resolve("data/objects/instance")).isEmpty());
            for (Workloads web : webs) {
                assertThat(leftovers(web.id())).isEmpty();
            }
        }
    }

    private long files() {
        return files(directory.resolve("data").toFile()) + files(runDir.toFile());
    }

    /** Also excludes the base snapshot, which is created in the background. */
    private static long files(File file) {
        if (file.getName().equals("logs") || file.getName().contains("template")) {
            return 0;
        }
        return 1
                + Stream.ofNullable(file.listFiles())
                        .flatMap(Stream::of)
                        .mapToLong(AgentOnVms::files)
                        .sum();
    }

    static String get(Workloads web) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getByName(web.address()), 8080), 5000);
            socket.setSoTimeout(5000);
            socket.getOutputStream().write("GET /index.html HTTP/1.0\r\n\r\n".getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    List<String> leftovers(String id) throws IOException {
        List<String> found = new ArrayList<>();
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(id))
                .forEach(process -> found.add("process " + process.pid()));
        if (Files.exists(Path.of("/sys/class/net", TapNames.tapName(id)))) {
            found.add("tap");
        }
        for (String hierarchy : List.of("memory", "cpu", "pids", "systemd", ".")) {
            for (String parent : List.of("vt-vms", "vt-vms-" + AgentProcess.DEVICE)) {
                if (Files.exists(Path.of("/sys/fs/cgroup", hierarchy, parent, id))) {
                    found.add("cgroup " + hierarchy);
                }
            }
        }
        found.addAll(names(runDir.resolve(directoryOfVms()), id));
        found.addAll(names(runDir.resolve("secrets"), "secver"));
        found.addAll(names(directory.resolve("data").resolve(directoryOfVms()), id));
        found.addAll(names(directory.resolve("data/scratch"), ""));
        return found;
    }

    static List<String> names(Path parent, String prefix) throws IOException {
        return list(parent).stream()
                .map(Path::toString)
                .filter(name -> Path.of(name).getFileName().toString().startsWith(prefix))
                .toList();
    }

    static List<Path> list(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.toList();
        }
    }
}
