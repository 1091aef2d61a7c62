package dev.vt.cli.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.vt.cli.shell.Interrupts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The server answers with the client's port, which identifies the connection. */
class ConnectionReuseTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private SpareLink spare = new SpareLink(Duration.ofHours(1));
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = serve(0);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void consecutiveRequestsShareAConnection() throws IOException {
        String first = get("/fixed");
        assertThat(get("/chunked")).isEqualTo(first);
        assertThat(get("/fixed")).isEqualTo(first);
    }

    @Test
    void aRequestIsRepeatedIfTheServerHasClosedTheConnection() throws IOException {
        String first = get("/fixed");
        int port = server.getAddress().getPort();
        server.stop(0);
        server = serve(port);
        assertThat(get("/fixed")).isNotEqualTo(first);
    }

    @Test
    void aConnectionIsNotReusedAfterAnErrorOrAnUnreadBody() throws IOException {
        String refused = get("/refused");
        String second = get("/fixed");
        assertThat(second).isNotEqualTo(refused);
        send("/fixed").close();
        assertThat(get("/fixed")).isNotEqualTo(second);
    }

    @Test
    void aConnectionIsNotReusedAfterAPause() throws IOException {
        spare = new SpareLink(Duration.ZERO);
        String first = get("/fixed");
        assertThat(get("/fixed")).isNotEqualTo(first);
    }

    @Test
    void aConnectionIsNotReusedForAnotherServer() throws IOException {
        String first = get("/fixed");
        HttpServer earlier = server;
        server = serve(0);
        try {
            assertThat(get("/fixed")).isNotEqualTo(first);
        } finally {
            earlier.stop(0);
        }
    }

    private String get(String path) throws IOException {
        try (Http.Response response = send(path)) {
            return new String(response.readAll(), UTF_8);
        }
    }

    private Http.Response send(String path) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
        return Http.send(
                new Http.Request("GET", uri, Map.of(), null), LIMIT, LIMIT, LIMIT, null, new Interrupts(), spare);
    }

    private static HttpServer serve(int port) throws IOException {
        HttpServer started = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 4);
        started.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            byte[] body = (exchange.getRemoteAddress().getPort() + " to "
                            + started.getAddress().getPort())
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(
                    path.equals("/refused") ? 403 : 200, path.equals("/chunked") ? 0 : body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        started.start();
        return started;
    }
}
