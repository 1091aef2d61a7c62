package dev.vt.cli.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.vt.cli.error.CliException;
import dev.vt.cli.shell.Interrupts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The client keeps working as long as one server of the control plane responds. */
class SeveralServersTest {
    private final List<HttpServer> running = new ArrayList<>();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    @AfterEach
    void stop() {
        running.forEach(server -> server.stop(0));
    }

    @Test
    void anUnreachableServerFailsOverToTheNext() throws IOException {
        ApiClient api = client(unreachable() + "," + server("b", 200, "{\"name\": \"b\"}"));
        assertThat(api.get("/v1/version", "asking").str("name")).isEqualTo("b");
        assertThat(api.get("/v1/version", "asking").str("name")).isEqualTo("b");
        assertThat(calls).containsExactly("b GET", "b GET");
    }

    /** A refused connection means that the request was never sent. */
    @Test
    void aRequestWithoutRetriesAlsoFailsOver() throws IOException {
        ApiClient api = client(unreachable() + ", " + server("b", 200, "{\"name\": \"b\"}") + "/");
        assertThat(api.post("/v1/auth/login", Map.of(), "signing in").str("name"))
                .isEqualTo("b");
    }

    /** The kernel accepts connections for a paused server, which then never starts the TLS handshake. */
    @Test
    void aPausedServerIsSkippedBeforeTheRequestIsSent() throws IOException {
        try (ServerSocket paused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ApiClient api =
                    client("https://127.0.0.1:" + paused.getLocalPort() + "," + server("b", 200, "{\"name\": \"b\"}"));
            assertThat(api.post("/v1/auth/login", Map.of(), "signing in").str("name"))
                    .isEqualTo("b");
        }
    }

    @Test
    void aServerWithoutALeaderFailsOverToTheNext() throws IOException {
        String problem = "{\"code\": \"no_leader\", \"title\": \"no leader\", \"retryable\": true}";
        ApiClient api = client(server("a", 503, problem) + "," + server("b", 200, "{\"name\": \"b\"}"));
        assertThat(api.get("/v1/version", "asking").str("name")).isEqualTo("b");
        assertThat(calls).containsExactly("a GET", "b GET");
    }

    @Test
    void theErrorNamesAllServersIfNoneResponds() throws IOException {
        String first = unreachable();
        String second = unreachable();
        ApiClient api = client(first + "," + second).once();
        assertThatThrownBy(() -> api.get("/v1/version", "asking"))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("cannot reach " + first + ", " + second);
    }

    @Test
    void aServerWithAnUnexpectedResponseIsNotReportedAsUnreachable() throws IOException {
        String web = server("a", 200, "<html>");
        assertThatThrownBy(() -> client(web).get("/v1/version", "asking"))
                .isInstanceOf(CliException.class)
                .hasMessageContaining(web + " did not respond with JSON");
        assertThat(calls).containsExactly("a GET");
    }

    @Test
    void aServerWithAnUnexpectedResponseFailsOverToTheNext() throws IOException {
        ApiClient api = client(server("a", 200, "<html>") + "," + server("b", 200, "{\"name\": \"b\"}"));
        assertThat(api.get("/v1/version", "asking").str("name")).isEqualTo("b");
    }

    @Test
    void aListThatIsCutShortHasAWarning() throws IOException {
        String items = "{\"items\": [" + "{},".repeat(4999) + "{}], ";
        assertThat(client(server("a", 200, items + "\"next_cursor\": null}")).list("/v1/ipam", "asking"))
                .hasSize(5000);
        assertThat(warnings).isEmpty();
        assertThat(client(server("b", 200, items + "\"next_cursor\": \"more\"}"))
                        .list("/v1/ipam", "asking"))
                .hasSize(10_000);
        assertThat(warnings).containsExactly("warning: the list is incomplete; only its first 10000 items were read");
    }

    private ApiClient client(String servers) {
        return new ApiClient(new ApiClient.Connection(
                Servers.of(servers), () -> null, Duration.ofSeconds(10), null, null, warnings::add, new Interrupts()));
    }

    private String server(String name, int status, String answer) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
        server.createContext("/", exchange -> {
            calls.add(name + " " + exchange.getRequestMethod());
            byte[] body = answer.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        running.add(server);
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private static String unreachable() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "http://127.0.0.1:" + socket.getLocalPort();
        }
    }
}
