package dev.vt.control.postgres;

import static java.util.Objects.requireNonNull;

import dev.vt.api.node.NodePlan;
import dev.vt.api.proto.ExecFromNode;
import dev.vt.api.proto.ExecToNode;
import dev.vt.api.proto.OpenExec;
import dev.vt.control.postgres.replication.Replication;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestStream;
import dev.vt.images.DurableFiles;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node that runs the scripts of databases as local processes. Each environment gets a directory. */
final class LocalNode {
    private static final Path SCRIPTS = Path.of("src/main/resources/dev/vt/control/postgres/guest");

    /** Below the ephemeral ports, and different for concurrent test runs. */
    private static final long STANDBY_PORTS = 20000 + ProcessHandle.current().pid() % 400 * 25;

    private record Server(Map<String, String> variables, Process process, Path home) {}

    private final TestNode node;
    private final Path root;
    private final Path binaries;
    private final Map<String, Server> servers = new LinkedHashMap<>();
    private final Thread dispatcher;
    private final Set<String> killed = new HashSet<>();
    private final int firstPort = freePort();
    private volatile Map<String, String> pairing = Map.of();
    private volatile Predicate<OpenExec> fatal = _ -> false;
    private volatile int lastSegmentBytes;
    private volatile boolean closed;

    LocalNode(TestServer server, Path binaries) throws IOException {
        this(server, binaries, "node-1");
    }

    LocalNode(TestServer server, Path binaries, String name) throws IOException {
        this.binaries = binaries;
        this.root = Files.createTempDirectory("vt-pg");
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxrwxrwx"));
        for (String script : List.of("start.sh", "member.sh", "settings.sh")) {
            Files.writeString(
                    root.resolve(script),
                    Files.readString(SCRIPTS.resolve(script))
                            .replace("listen_addresses='*'", "listen_addresses=127.0.0.1")
                            .replace(
                                    "primary_host=postgres primary_port=$PGPORT standby_host=standby",
                                    "primary_host=127.0.0.1 primary_port=${PEER_PORT-} standby_host=127.0.0.1")
                            .replace("20000 + epoch", STANDBY_PORTS + " + epoch"));
        }
        this.node = TestNode.on(server, name);
        this.dispatcher = Thread.ofVirtual().start(() -> {
            while (!closed) {
                node.pollExec()
                        .ifPresent(request -> Thread.ofPlatform().daemon().start(() -> serve(request)));
            }
        });
    }

    /** Starts the instance on its first use. */
    private synchronized Server server(String instanceId) throws IOException {
        if (closed || killed.contains(instanceId)) {
            throw new IOException("the instance is down");
        }
        if (!servers.containsKey(instanceId)) {
            Path home = Files.createDirectory(root.resolve("i" + servers.size()));
            Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
            int port = servers.isEmpty() ? firstPort : freePort();
            Map<String, String> variables = Map.of(
                    "PATH",
                    binaries + ":/usr/bin:/bin",
                    "PGDATA",
                    home + "/data",
                    "PGHOST",
                    home + "/run",
                    "PGPORT",
                    Integer.toString(port),
                    "LEASE_SECONDS",
                    Long.toString(Replication.LEASE.toSeconds()),
                    "MEMORY_MB",
                    "256",
                    "DISK_MB",
                    "1024");
            boot(instanceId, variables, home);
        }
        return requireNonNull(servers.get(instanceId));
    }

    private void boot(String instanceId, Map<String, String> variables, Path home) throws IOException {
        // Each instance starts with the empty lock file that a power loss can leave.
        String start = "mkdir $PGHOST && : >$PGHOST/.s.PGSQL.$PGPORT.lock && exec sh " + root + "/start.sh";
        Process process = command(variables, List.of("sh", "-c", start))
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile()))
                .start();
        servers.put(instanceId, new Server(variables, process, home));
        TestNode.await("the member runs", () -> Files.exists(home.resolve("run/applied")));
    }

    /** Returns the directory in the property {@code vt.postgres.bin}, or that of the system's newest PostgreSQL. */
    static Path installedBinaries() throws IOException {
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            return Path.of(System.getProperty(
                    "vt.postgres.bin", versions.max(Comparator.naturalOrder()).orElseThrow() + "/bin"));
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            return free.getLocalPort();
        }
    }

    /** Lets the first instances of both nodes reach each other as the members of one database. */
    void pairWith(LocalNode other) {
        pairing = Map.of("PEER_PORT", Integer.toString(other.firstPort));
        other.pairing = Map.of("PEER_PORT", Integer.toString(firstPort));
    }

    void startsInstancesAs(String status) {
        node.startsInstancesAs(status);
    }

    void fail(String instanceId, String reason) {
        node.report(instanceId, "failed", reason);
    }

    List<String> running() {
        return node.running();
    }

    /** Returns the instance that was started first. */
    synchronized String first() {
        return servers.keySet().iterator().next();
    }

    synchronized boolean runs(String instanceId) {
        return servers.containsKey(instanceId) && !killed.contains(instanceId);
    }

    @Nullable
    NodePlan plan() {
        return node.plan();
    }

    /** Kills an instance without reporting it. Its commands fail until {@link #revive}. */
    synchronized void kill(String instanceId) throws IOException {
        Process process = server(instanceId).process();
        killed.add(instanceId);
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    /** Kills the instance of the next matching command after it has run, and drops its result. */
    void killAfter(Predicate<OpenExec> command) {
        fatal = command;
    }

    synchronized void revive(String instanceId) throws IOException {
        killed.remove(instanceId);
        Server server = server(instanceId);
        DurableFiles.deleteTree(server.home().resolve("run"));
        boot(instanceId, server.variables(), server.home());
    }

    private ProcessBuilder command(Map<String, String> variables, List<String> argv) {
        List<String> line = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            line.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
        }
        line.addAll(argv);
        ProcessBuilder builder = new ProcessBuilder(line).directory(root.toFile());
        builder.environment().clear();
        builder.environment().putAll(variables);
        builder.environment().putAll(pairing);
        return builder;
    }

    int port(String instanceId) throws IOException {
        return Integer.parseInt(requireNonNull(server(instanceId).variables().get("PGPORT")));
    }

    /** Returns the directory with the volume, the scratch files and the log of an instance. */
    Path home(String instanceId) throws IOException {
        return server(instanceId).home();
    }

    /** Runs a psql script in the database {@code app}. */
    void asSuperuser(String instanceId, String script) throws IOException, InterruptedException {
        Process psql = command(
                        server(instanceId).variables(),
                        List.of(binaries + "/psql", "-Xq", "-vON_ERROR_STOP=1", "-Upostgres", "app"))
                .redirectErrorStream(true)
                .start();
        try (OutputStream input = psql.getOutputStream()) {
            input.write(script.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(psql.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (psql.waitFor() != 0) {
            throw new IOException(output);
        }
    }

    private void serve(OpenExec request) {
        TestStream<ExecFromNode, ExecToNode> call = node.dialExec(request.getExecId());
        try {
            Map<String, String> variables =
                    new HashMap<>(server(request.getInstanceId()).variables());
            variables.putAll(request.getEnvMap());
            Process process = command(variables, request.getArgvList()).start();
            Thread.ofPlatform().daemon().start(() -> feed(call, process));
            int sent = 0;
            byte[] buffer = new byte[16 << 10];
            for (int n = process.getInputStream().read(buffer);
                    n >= 0;
                    n = process.getInputStream().read(buffer)) {
                call.send(TestNode.frame(0x02, Arrays.copyOf(buffer, n)));
                sent += n;
            }
            if (request.getArgvList().contains("segment")) {
                lastSegmentBytes = sent;
            }
            call.send(TestNode.frame(0x03, process.getErrorStream().readAllBytes()));
            if (fatal.test(request)) {
                fatal = _ -> false;
                kill(request.getInstanceId());
                return;
            }
            call.send(TestNode.frame(
                    0x11,
                    Json.bytes(Json.object().put("exit_code", process.waitFor()).put("reason", "exited"))));
        } catch (IOException | InterruptedException lost) {
            // The server sees a call without an exit status.
        } finally {
            call.finish();
        }
    }

    private static void feed(TestStream<ExecFromNode, ExecToNode> call, Process process) {
        try {
            while (process.isAlive()) {
                ExecToNode message = call.poll(Duration.ofMillis(50));
                if (message != null && message.getFrame().byteAt(0) == 0x01) {
                    message.getFrame().substring(1).writeTo(process.getOutputStream());
                } else if (message != null) {
                    process.getOutputStream().close();
                } else if (!call.isOpen()) {
                    process.descendants().forEach(ProcessHandle::destroy);
                    process.destroy();
                }
            }
        } catch (IOException exited) {
            // The command needs no more input.
        }
    }

    void close() throws IOException, InterruptedException {
        if (closed) {
            return;
        }
        closed = true;
        dispatcher.join();
        node.close();
        synchronized (this) {
            for (Server server : servers.values()) {
                List<ProcessHandle> descendants = server.process().descendants().toList();
                server.process().destroy();
                if (!server.process().waitFor(Duration.ofSeconds(10))) {
                    server.process().descendants().forEach(ProcessHandle::destroyForcibly);
                    server.process().destroyForcibly().waitFor();
                }
                descendants.forEach(ProcessHandle::destroyForcibly);
            }
        }
        DurableFiles.deleteTree(root);
    }

    /** Returns how much was sent for the last WAL segment. */
    int lastSegmentBytes() {
        return lastSegmentBytes;
    }

    String id() {
        return node.id();
    }
}
