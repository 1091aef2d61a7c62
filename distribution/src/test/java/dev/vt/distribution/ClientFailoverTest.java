package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the client against two stub servers with one certificate, for {@code localhost} and 127.0.0.1. */
@Tag("slow")
class ClientFailoverTest {
    @TempDir
    Path home;

    private final List<HttpsServer> running = new ArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        running.forEach(server -> server.stop(0));
    }

    @Test
    void aContextFailsOverToTheServersThatItHasLearned() throws Exception {
        TrainingCertificate certificate = TrainingCertificate.createIn(home);
        int port = start(certificate, "127.0.0.1", 0);
        start(certificate, "127.0.0.2", port);
        String url = "https://localhost:" + port;
        Files.writeString(Files.createDirectories(home.resolve(".config/vt")).resolve("config.toml"), """
                current_context = "test"
                [contexts.test]
                server = "%s"
                ca_file = "%s"
                """.formatted(
                        url, certificate.pemFile()));
        assertThat(vt("api", "GET", "/v1/version")).contains("127.0.0.1");

        running.removeFirst().stop(0);
        assertThat(vt("api", "GET", "/v1/version")).contains("127.0.0.2");
        assertThat(vt("server", "leave", "--yes")).contains("cannot reach");
        assertThat(vt("api", "GET", "/v1/version", "--server", url)).contains("cannot reach");

        // A push uses the JDK's HTTP client.
        String output = vt("image", "push", image().toString(), "localhost:" + port + "/acme/app:1");
        assertThat(requests).as(output).anyMatch(path -> path.startsWith("/v2/"));
    }

    private Path image() throws IOException {
        Path layout = home.resolve("image");
        String config = blob(layout, "config", "{\"os\": \"linux\", \"architecture\": \"amd64\"}");
        String manifest =
                blob(layout, "manifest", "{\"schemaVersion\": 2, \"layers\": [], \"config\": " + config + "}");
        Files.writeString(layout.resolve("index.json"), "{\"schemaVersion\": 2, \"manifests\": [" + manifest + "]}");
        Files.writeString(layout.resolve("oci-layout"), "{\"imageLayoutVersion\": \"1.0.0\"}");
        return layout;
    }

    /** Returns its descriptor. */
    private static String blob(Path layout, String type, String json) throws IOException {
        String digest = Digests.sha256Hex(json.getBytes(StandardCharsets.UTF_8));
        Files.writeString(
                Files.createDirectories(layout.resolve("blobs/sha256")).resolve(digest), json);
        return Json.object()
                .put("mediaType", "application/vnd.oci.image." + type + ".v1+json")
                .put("digest", "sha256:" + digest)
                .put("size", json.length())
                .toString();
    }

    private int start(TrainingCertificate certificate, String address, int port) throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral(address), port), 0);
        int bound = server.getAddress().getPort();
        server.setHttpsConfigurator(new HttpsConfigurator(certificate.serverContext()));
        server.createContext("/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getPath();
                requests.add(path);
                if (path.startsWith("/v2/")) {
                    exchange.sendResponseHeaders(403, -1);
                    return;
                }
                exchange.getResponseHeaders()
                        .set("Vt-Servers", "https://127.0.0.1:" + bound + ",https://127.0.0.2:" + bound);
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(Json.bytes(Map.of("address", address)));
            }
        });
        server.start();
        running.add(server);
        return bound;
    }

    private String vt(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(arguments));
        Path output = home.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().clear();
        builder.environment().putAll(Map.of("HOME", home.toString(), "VT_TOKEN", "token"));
        Process client = builder.start();
        try {
            assertThat(client.waitFor(Duration.ofMinutes(2))).isTrue();
            return Files.readString(output);
        } finally {
            client.destroyForcibly();
        }
    }
}
