package dev.vt.edge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.edge.relay.TestPorts;
import dev.vt.identity.ServerAddress;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A fixture that runs a fake server, edges and third-party programs, and stops them all when the test ends. */
abstract class EdgeProcesses {
    static final InetAddress LOOPBACK = InetAddress.ofLiteral("::1");

    @TempDir
    Path directory;

    final List<Process> processes = new ArrayList<>();
    ControlPlaneFixture control;
    int port;

    @BeforeEach
    void startServer() throws Exception {
        TestAuthority authority = new TestAuthority();
        authority.write(directory.resolve("ca.pem"));
        Files.writeString(directory.resolve("token"), ControlPlaneFixture.TOKEN);
        control = new ControlPlaneFixture(authority, 0);
        port = TestPorts.reserve();
    }

    @AfterEach
    void stop() throws Exception {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        control.close();
    }

    Process startEdge(String name) throws Exception {
        return startEdge(name, Duration.ofSeconds(5), Duration.ofMinutes(5));
    }

    Process startEdge(String name, Duration unready, Duration drain) throws Exception {
        Path dataDir = directory.resolve(name);
        ServerAddress server = new ServerAddress("::1", control.port());
        if (!Files.exists(dataDir)) {
            String ca = directory.resolve("ca.pem").toString();
            assertThat(EdgeCommands.enroll(dataDir, server, ca, directory.resolve("token"), name, "", List.of()))
                    .isZero();
        }
        Files.deleteIfExists(dataDir.resolve(Edge.ADMIN_FILE));
        Process process = EdgeProcess.start(directory.resolve(name + ".log"), dataDir, server, unready, drain);
        processes.add(process);
        return process;
    }

    void awaitReady(String name) throws Exception {
        await(() -> readiness(name) == 200);
    }

    boolean isUnready(String name) throws Exception {
        return readiness(name) == 503;
    }

    private int readiness(String name) throws Exception {
        Path file = directory.resolve(name).resolve(Edge.ADMIN_FILE);
        if (!Files.exists(file) || Files.size(file) == 0) {
            return 0;
        }
        int adminPort = Json.parse(Files.readAllBytes(file)).path("port").asInt();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + adminPort + "/readyz"))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        } catch (IOException e) {
            return 0;
        }
    }

    /** Runs a program and returns its output. It must exit with 0. */
    String run(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output;
        try (InputStream out = process.getInputStream()) {
            output = new String(out.readAllBytes(), UTF_8);
        }
        assertThat(process.waitFor())
                .as("%s: %s", Arrays.toString(command), output)
                .isZero();
        return output;
    }

    static void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
        while (!condition.call()) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            LockSupport.parkNanos(5_000_000);
        }
    }
}
