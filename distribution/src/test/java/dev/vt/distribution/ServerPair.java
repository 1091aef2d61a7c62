package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.cli.core.Trust;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;

/** A leader and a follower in production mode (Raft and TLS), each a process of the real program. */
@SuppressWarnings("NullAway.Init")
final class ServerPair {
    static final String EMAIL = "ada@example.com";
    static final String PASSWORD = "a password for the test";

    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** A server, and the flags that give it its directory and addresses. */
    record Server(Path dataDir, URI url, String grpc, List<String> flags) {}

    final Server leader;
    final Server follower;
    HttpClient http;
    /** The operator's token. */
    String token;

    private final Path directory;
    private final List<Process> processes = new ArrayList<>();

    ServerPair() throws IOException {
        // PostgreSQL runs as a non-root user, which must be able to traverse this directory.
        directory = Files.createTempDirectory(
                "vt-servers", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx--x--x")));
        leader = server("leader");
        follower = server("follower");
    }

    /** @param leaderVariables replace environment variables of the leader */
    void start(Map<String, String> leaderVariables) throws Exception {
        vt(leader, leaderVariables, "run", "--mode", "raft");
        Path ca = leader.dataDir().resolve("ca.pem");
        Path code = leader.dataDir().resolve("bootstrap-code");
        await("the leader's files", () -> Files.exists(ca) && Files.exists(code));
        http = HttpClient.newBuilder().sslContext(Trust.ofFile(ca.toString())).build();
        awaitReady(leader);
        Map<String, String> operator = Map.of(
                "code", Files.readString(code).strip(), "email", EMAIL, "password", PASSWORD, "org_name", "acme");
        token = json(call(leader, "POST", "/v1/bootstrap", operator))
                .path("secret")
                .asText();

        JsonNode joinToken = json(call(
                leader, "POST", "/v1/enrollment-tokens", Map.of("kind", "server"), "Authorization", "Bearer " + token));
        Path tokenFile = Files.writeString(
                directory.resolve("join-token"), joinToken.path("secret").asText());
        Process join = vt(
                follower,
                Map.of(),
                "join",
                "--name=follower",
                "--server=" + leader.grpc(),
                "--token-file=" + tokenFile,
                "--ca=" + ca,
                "--master-key=" + leader.dataDir().resolve("master.key"));
        assertThat(join.waitFor(LIMIT) && join.exitValue() == 0)
                .as(log(follower))
                .isTrue();
        vt(follower, Map.of(), "run");
        awaitReady(follower);
    }

    /** @param headers names and values */
    HttpResponse<String> call(Server server, String method, String path, Map<String, String> body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.url().resolve(path))
                .timeout(LIMIT)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .method(
                        method,
                        body.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(Json.bytes(body)));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Returns the body of a successful response. */
    static JsonNode json(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        return Json.parse(response.body());
    }

    String log(Server server) throws IOException {
        return Files.readString(logFile(server));
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        Instant deadline = Instant.now().plus(LIMIT);
        while (!condition.call()) {
            assertThat(Instant.now()).as("waiting for " + what).isBefore(deadline);
            Thread.sleep(100);
        }
    }

    void stop() throws IOException, InterruptedException {
        processes.forEach(Process::destroy);
        for (Process process : processes) {
            if (!process.waitFor(LIMIT)) {
                process.destroyForcibly();
            }
        }
        Training.delete(directory);
    }

    private void awaitReady(Server server) throws Exception {
        await(server.url() + " to be ready", () -> {
            assertThat(processes.getLast().isAlive()).as(log(server)).isTrue();
            try {
                return call(server, "GET", "/readyz", Map.of()).statusCode() == 200;
            } catch (IOException notListening) {
                return false;
            }
        });
    }

    private Process vt(Server server, Map<String, String> variables, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "server"));
        command.addAll(List.of(arguments));
        command.addAll(server.flags());
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(logFile(server).toFile());
        builder.environment().putAll(variables);
        processes.add(builder.start());
        return processes.getLast();
    }

    private static Path logFile(Server server) {
        return Path.of(server.dataDir() + ".log");
    }

    private Server server(String name) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket api = new ServerSocket(0, 1, loopback);
                ServerSocket grpc = new ServerSocket(0, 1, loopback);
                ServerSocket raft = new ServerSocket(0, 1, loopback)) {
            Path dataDir = directory.resolve(name);
            return new Server(
                    dataDir,
                    URI.create("https://127.0.0.1:" + api.getLocalPort()),
                    "127.0.0.1:" + grpc.getLocalPort(),
                    List.of(
                            "--data-dir=" + dataDir,
                            "--listen=127.0.0.1:" + api.getLocalPort(),
                            "--grpc-listen=127.0.0.1:" + grpc.getLocalPort(),
                            "--raft-listen=127.0.0.1:" + raft.getLocalPort()));
        }
    }
}
