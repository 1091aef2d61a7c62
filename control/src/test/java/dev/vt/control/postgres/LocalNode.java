package dev.vt.control.postgres;

import static java.util.Objects.requireNonNull;

import dev.vt.api.proto.ExecFromNode;
import dev.vt.api.proto.ExecToNode;
import dev.vt.api.proto.OpenExec;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A node that runs the scripts of databases as local processes. Each environment gets a directory. */
final class LocalNode {
    private static final Path SCRIPTS = Path.of("src/main/resources/dev/vt/control/postgres/guest");

    private record Server(Map<String, String> variables, Process process) {}

    private final TestNode node;
    private final Path root;
    private final Path binaries;
    private final Map<String, Server> servers = new HashMap<>();
    private final Thread dispatcher;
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
                            .replace("listen_addresses='*'", "listen_addresses=127.0.0.1"));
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
        if (closed) {
            throw new IOException("the node is closed");
        }
        if (!servers.containsKey(instanceId)) {
            Path home = Files.createDirectory(root.resolve("i" + servers.size()));
            Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
            int port;
            try (ServerSocket free = new ServerSocket(0)) {
                port = free.getLocalPort();
            }
            Map<String, String> variables = Map.of(
                    "PATH",
                    binaries + ":/usr/bin:/bin",
                    "PGDATA",
                    home + "/data",
                    "PGHOST",
                    home + "/run",
                    "PGPORT",
                    Integer.toString(port),
                    "MEMORY_MB",
                    "256",
                    "DISK_MB",
                    "1024");
            // Each instance starts with the empty lock file that a power loss can leave.
            String start = "mkdir $PGHOST && : >$PGHOST/.s.PGSQL.$PGPORT.lock && exec sh " + root + "/start.sh";
            Process process = command(variables, List.of("sh", "-c", start))
                    .redirectErrorStream(true)
                    .redirectOutput(home.resolve("log").toFile())
                    .start();
            servers.put(instanceId, new Server(variables, process));
            TestNode.await("the configuration is written", () -> Files.exists(home.resolve("run/disk-full.conf")));
        }
        return servers.get(instanceId);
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
        return builder;
    }

    int port(String instanceId) throws IOException {
        return Integer.parseInt(requireNonNull(server(instanceId).variables().get("PGPORT")));
    }

    /** Returns the directory with the volume, the scratch files and the log of an instance. */
    Path home(String instanceId) throws IOException {
        return requireNonNull(
                Path.of(requireNonNull(server(instanceId).variables().get("PGDATA")))
                        .getParent());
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
            byte[] buffer = new byte[16 << 10];
            for (int n = process.getInputStream().read(buffer);
                    n >= 0;
                    n = process.getInputStream().read(buffer)) {
                call.send(TestNode.frame(0x02, Arrays.copyOf(buffer, n)));
            }
            call.send(TestNode.frame(0x03, process.getErrorStream().readAllBytes()));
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
        closed = true;
        dispatcher.join();
        node.close();
        synchronized (this) {
            for (Server server : servers.values()) {
                server.process().destroy();
                if (!server.process().waitFor(Duration.ofSeconds(10))) {
                    server.process().descendants().forEach(ProcessHandle::destroyForcibly);
                    server.process().destroyForcibly().waitFor();
                }
            }
        }
        DurableFiles.deleteTree(root);
    }

    String id() {
        return node.id();
    }
}
