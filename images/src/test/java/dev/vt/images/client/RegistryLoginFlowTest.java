package dev.vt.images.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.vt.images.ImageConfig;
import dev.vt.images.ImageReference;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.RegistryHost;
import dev.vt.images.layout.LayoutWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Logs in, pulls and pushes against mocks of the ways in which registries authenticate. */
class RegistryLoginFlowTest {
    private static final RegistryCredentials LOGIN = new RegistryCredentials.Basic("me", "pw".getBytes(UTF_8));
    private static final RegistryCredentials WRONG = new RegistryCredentials.Basic("me", "no".getBytes(UTF_8));
    private static final String BASIC = "Basic bWU6cHc=";
    private static final String NONE = "none";

    enum Kind {
        /** Challenges only requests without credentials, and denies everything but its own tokens. */
        GHCR,
        /** A registry with an htpasswd file. */
        PASSWORD,
        /** Challenges only at the API root, and hides private repositories from anonymous requests. */
        HIDING,
        /** The API root is public, and each repository challenges. */
        OPEN_ROOT
    }

    @TempDir
    Path directory;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile Kind kind = Kind.GHCR;
    private HttpServer server;
    private String host;
    private RegistryClient client;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        host = "127.0.0.1:" + server.getAddress().getPort();
        client = new RegistryClient(RegistryOptions.withPlainHttp(Set.of(host)), new Retries(pause -> {}));
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    @ParameterizedTest
    @EnumSource
    void aLoginIsVerifiedAndPullsAndPushes(Kind registry) throws Exception {
        kind = registry;
        client.verifyLogin(RegistryHost.parse(host), LOGIN, RegistryRoute.DEFAULT);
        assertThat(requests.getFirst()).isEqualTo("GET /v2/ " + NONE);

        assertThat(pull()).isEqualTo("{}");

        new LayoutWriter()
                .file("/app", new byte[] {1}, 0755)
                .write(
                        directory.resolve("layout"),
                        new ImageConfig(
                                "linux", "amd64", List.of("/app"), List.of(), List.of(), "/", "", "", List.of()));
        new ImagePusher(client).push(directory.resolve("layout"), ImageReference.parse(host + "/acme/web:v1"), LOGIN);
        assertThat(requests.getLast()).startsWith("PUT /v2/acme/web/manifests/v1 ");
        assertThat(requests).as("no upload is sent twice").noneMatch(each -> each.matches("PUT .* " + NONE));
    }

    @Test
    void onlyTheTokenServiceOfGhcrReceivesThePassword() throws Exception {
        pull();
        assertThat(requests)
                .containsExactly("GET /v2/ " + NONE, "GET /token " + BASIC, "GET /v2/acme/web/manifests/v1 Bearer t");
    }

    @ParameterizedTest
    @EnumSource(names = {"GHCR", "PASSWORD"})
    void aWrongPasswordIsSentOnceAndNamed(Kind registry) {
        kind = registry;
        assertThatThrownBy(() -> client.verifyLogin(RegistryHost.parse(host), WRONG, RegistryRoute.DEFAULT))
                .hasMessageContaining("rejected the username or password");
        assertThat(requests).filteredOn(each -> each.contains("Basic")).hasSize(1);
    }

    @Test
    void theTargetOfARedirectCannotAskForThePassword() throws Exception {
        try (FaultyProxy registry = new FaultyProxy(host);
                RegistryClient redirected =
                        new RegistryClient(RegistryOptions.withPlainHttp(Set.of(host, registry.host())))) {
            registry.script(
                    (method, path, nth) -> new FaultyProxy.Fault.Status(307, "Location", "http://" + host + path));
            assertThatThrownBy(() -> redirected
                            .repository(
                                    ImageReference.parse(registry.host() + "/acme/web"), LOGIN, RegistryRoute.DEFAULT)
                            .manifest("v1"))
                    .hasMessageContaining("denies this login access");
        }
        assertThat(requests).containsExactly("GET /v2/acme/web/manifests/v1 " + NONE);
    }

    private String pull() throws InterruptedException {
        return new String(
                client.repository(ImageReference.parse(host + "/acme/web"), LOGIN, RegistryRoute.DEFAULT)
                        .manifest("v1")
                        .content(),
                UTF_8);
    }

    private void respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String sent = Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), NONE);
        requests.add(exchange.getRequestMethod() + " " + path + " " + sent);
        exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
        boolean root = path.equals("/v2/");
        if (path.equals("/token")) {
            send(exchange, sent.equals(BASIC) ? 200 : 403, "{\"token\":\"t\"}");
        } else if (sent.equals(kind == Kind.GHCR ? "Bearer t" : BASIC) || (root && kind == Kind.OPEN_ROOT)) {
            exchange.getResponseHeaders().set("Location", "/v2/acme/web/blobs/uploads/1");
            send(exchange, exchange.getRequestMethod().equals("HEAD") ? 404 : 200, "{}");
        } else if (kind == Kind.GHCR && !sent.equals(NONE)) {
            send(exchange, 403, "{\"errors\":[{\"code\":\"DENIED\",\"message\":\"invalid token\"}]}");
        } else if (kind == Kind.HIDING && !root) {
            send(exchange, 404, "{}");
        } else {
            exchange.getResponseHeaders()
                    .set(
                            "WWW-Authenticate",
                            kind == Kind.GHCR
                                    ? "Bearer realm=\"http://" + host + "/token\",service=\"ghcr.io\""
                                    : "Basic realm=\"registry\"");
            send(exchange, 401, "{}");
        }
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            boolean head = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(status, head ? -1 : body.length());
            if (!head) {
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        }
    }
}
