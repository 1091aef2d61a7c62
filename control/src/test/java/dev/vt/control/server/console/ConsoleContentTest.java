package dev.vt.control.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a server serves the stand-in console in {@code src/test/resources/dev/vt/console}. */
class ConsoleContentTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static final String SCRIPT = "/assets/index-Ab1_x-9Z.js";
    private static final String BROWSER_ACCEPT = "text/html,application/xhtml+xml,*/*;q=0.8";

    private static TestReply send(String method, String path, String header, String value) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.origin() + path))
                .version(HttpClient.Version.HTTP_1_1)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .header(header, value)
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<byte[]> response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
            return new TestReply(response.statusCode(), response.headers(), response.body());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("no response to " + method + " " + path, e);
        }
    }

    private static TestReply browse(String path) {
        return send("GET", path, "Accept", BROWSER_ACCEPT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/signin", "/orgs/acme/apps/shop.example?tab=logs", "/devices"})
    void pagesGetTheIndexWithSecurityHeaders(String path) {
        TestReply page = browse(path);

        assertThat(page.status()).isEqualTo(200);
        assertThat(new String(page.body(), StandardCharsets.UTF_8)).contains("test console");
        assertThat(page.header("Content-Type")).isEqualTo("text/html; charset=utf-8");
        assertThat(page.headers().allValues("Cache-Control")).containsExactly("no-cache");
        assertThat(page.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(page.header("Content-Security-Policy"))
                .contains("default-src 'none'", "script-src 'self' 'wasm-unsafe-eval';", "frame-ancestors 'none'")
                .doesNotContain("unsafe-inline");
    }

    @Test
    void assetsAreImmutableAndCompressedOnlyOnRequest() throws IOException {
        TestReply plain = send("GET", SCRIPT, "Accept-Encoding", "br, gzip;q=0");
        TestReply gzipped = send("GET", SCRIPT, "Accept-Encoding", "gzip, deflate, br");

        assertThat(plain.headers().firstValue("Content-Encoding")).isEmpty();
        assertThat(gzipped.header("Content-Encoding")).isEqualTo("gzip");
        assertThat(new GZIPInputStream(new ByteArrayInputStream(gzipped.body())))
                .hasBinaryContent(plain.body());
        assertThat(gzipped.header("Content-Type")).isEqualTo("text/javascript; charset=utf-8");
        assertThat(gzipped.headers().allValues("Cache-Control")).containsExactly("public, max-age=31536000, immutable");
        assertThat(browse("/assets/terminal-C0ffee12.wasm").header("Content-Type"))
                .isEqualTo("application/wasm");
    }

    @Test
    void headHasTheLengthButNoBody() {
        TestReply head = send("HEAD", "/", "Accept", "*/*");

        assertThat(head.status()).isEqualTo(200);
        assertThat(head.header("Content-Length"))
                .isEqualTo(Integer.toString(browse("/").body().length));
    }

    @Test
    void uiRedirectsToTheRoot() {
        TestReply moved = browse("/ui/");

        assertThat(moved.status()).isEqualTo(302);
        assertThat(moved.header("Location")).isEqualTo("/");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1",
                "/v1/unknown",
                "/metrics/unknown",
                "/healthz/unknown",
                "/assets/",
                "/assets/missing-12345678.js",
                "/assets/../index.html",
                "/assets/..%2findex.html",
                "/assets/%2e%2e/%2e%2e/api/openapi/common.yaml"
            })
    void unknownApiPathsAndAssetsGetAProblemEvenInABrowser(String path) {
        assertThat(browse(path).code()).isEqualTo("not_found");
    }

    @Test
    void otherClientsAndMethodsGetAProblem() {
        assertThat(send("GET", "/signin", "Accept", "application/json").code()).isEqualTo("not_found");
        assertThat(send("POST", "/", "Accept", BROWSER_ACCEPT).code()).isEqualTo("not_found");
        assertThat(browse("/metrics").code()).isEqualTo("unauthorized");
    }

    @Test
    void aBuildWithoutTheConsoleExplainsHowToBuildIt() {
        ConsoleContent missing = new ConsoleContent("/no/console");

        assertThat(missing.isBuilt()).isFalse();
        assertThatThrownBy(() -> missing.get("/", Map.of())).isInstanceOfSatisfying(ProblemException.class, e -> {
            assertThat(e.problem().code()).isEqualTo(ErrorCode.NOT_FOUND);
            assertThat(e.problem().hint()).contains("./dev build");
        });
    }
}
