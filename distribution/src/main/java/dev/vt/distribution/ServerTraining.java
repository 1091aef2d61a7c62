package dev.vt.distribution;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.IoErrors;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The build's training run for the server's AOT cache (JEP 514, 515). It starts a server in Raft mode with its own
 * PostgreSQL in a temporary directory, and sends reads and writes until the request paths are profiled. The cache
 * speeds up a restart and the first requests of a new leader.
 */
final class ServerTraining {
    private static final Duration START_LIMIT = Duration.ofMinutes(10);
    private static final Duration REQUEST_LIMIT = Duration.ofMinutes(2);
    /** A slow machine stops sending requests after this time. Its cache is valid, with fewer profiles. */
    private static final Duration TRAINING_LIMIT = Duration.ofMinutes(3);

    private static final Duration STOP_LIMIT = Duration.ofMinutes(1);
    private static final int CLIENTS = 8;
    /** Beyond 1,000 calls of a method, its profile no longer changes the order of compilation. */
    private static final int PROJECTS = 400;

    private final HttpClient http = HttpClient.newHttpClient();
    private final AtomicInteger keys = new AtomicInteger();
    private final URI server;
    private String token = "";

    private ServerTraining(URI server) {
        this.server = server;
    }

    /** Returns while the server is still running. Exiting the process stops it, as a signal would. */
    static int run() throws IOException, InterruptedException {
        // PostgreSQL runs as a non-root user, which must be able to traverse this directory.
        Path directory = Files.createTempDirectory(
                "vt-training", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx--x--x")));
        int[] ports = freePorts();
        Thread running = Thread.ofPlatform()
                .name("server")
                .start(() -> Role.SERVER.run(new String[] {
                    "run",
                    "--data-dir",
                    directory.resolve("server").toString(),
                    "--mode",
                    "raft",
                    "--dev",
                    "--listen",
                    "127.0.0.1:" + ports[0],
                    "--grpc-listen",
                    "127.0.0.1:" + ports[1],
                    "--raft-listen",
                    "127.0.0.1:" + ports[2]
                }));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> clear(directory, running), "training-end"));
        try {
            ServerTraining training = new ServerTraining(URI.create("http://127.0.0.1:" + ports[0]));
            awaitReady(training.server, START_LIMIT, running::isAlive);
            training.bootstrap(
                    Files.readString(directory.resolve("server/bootstrap-code")).strip());
            training.requests();
            return 0;
        } catch (ExecutionException e) {
            throw new IOException("a request of the training run failed", e.getCause());
        }
    }

    /** Waits until the server's own shutdown hook has stopped it, then deletes its directory. */
    private static void clear(Path directory, Thread server) {
        try {
            if (server.join(STOP_LIMIT)) {
                Training.delete(directory);
            } else {
                System.err.println("the training server did not stop; its data remains in " + directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + directory, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Binds all three at the same time, so that the ports differ. */
    private static int[] freePorts() throws IOException {
        try (ServerSocket http = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket grpc = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket raft = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new int[] {http.getLocalPort(), grpc.getLocalPort(), raft.getLocalPort()};
        }
    }

    /** @throws IOException with the last answer, if the server has exited or is not ready within the limit */
    static void awaitReady(URI server, Duration limit, BooleanSupplier running)
            throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(limit);
        HttpRequest probe =
                HttpRequest.newBuilder(server.resolve("/readyz")).timeout(limit).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            String last;
            do {
                if (!running.getAsBoolean()) {
                    throw new IOException("the training server exited before it was ready");
                }
                try {
                    HttpResponse<String> response = http.send(probe, HttpResponse.BodyHandlers.ofString());
                    if (response.statusCode() == 200) {
                        return;
                    }
                    last = "/readyz returned " + response.statusCode() + ": " + response.body();
                } catch (IOException e) {
                    last = "/readyz did not answer: " + IoErrors.describe(e);
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            } while (Instant.now().isBefore(deadline));
            throw new IOException("the training server was not ready in " + limit.toSeconds() + " s; " + last);
        }
    }

    private void bootstrap(String code) throws IOException, InterruptedException {
        token = call(
                        "POST",
                        "/v1/bootstrap",
                        Json.object()
                                .put("code", code)
                                .put("email", "a@example.com")
                                .put("org_name", "acme"))
                .path("secret")
                .asText();
    }

    private void requests() throws IOException, InterruptedException, ExecutionException {
        String org = call("GET", "/v1/orgs", null).at("/items/0/id").asText();
        String projects = "/v1/orgs/" + org + "/projects";
        List<Future<?>> ended = new ArrayList<>();
        Instant deadline = Instant.now().plus(TRAINING_LIMIT);
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int client = 0; client < CLIENTS; client++) {
                int first = client;
                ended.add(clients.submit(() -> {
                    for (int number = first; number < PROJECTS && Instant.now().isBefore(deadline); number += CLIENTS) {
                        call("POST", projects, Json.object().put("name", "project-" + number));
                        call("GET", projects, null);
                        call("GET", "/v1/cluster", null);
                    }
                    return null;
                }));
            }
        }
        for (Future<?> each : ended) {
            each.get();
        }
    }

    private JsonNode call(String method, String path, @Nullable ObjectNode body)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.resolve(path))
                .timeout(REQUEST_LIMIT)
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", "training-" + keys.incrementAndGet())
                .method(
                        method,
                        body == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(Json.bytes(body)));
        HttpResponse<byte[]> response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        if (response.statusCode() / 100 != 2) {
            throw new IOException(method + " " + path + " returned " + response.statusCode() + ": "
                    + new String(response.body(), StandardCharsets.UTF_8));
        }
        return Json.parse(response.body());
    }
}
