package dev.vt.edge;

import static dev.vt.edge.HttpEdgeFixture.HOST;
import static dev.vt.edge.HttpEdgeFixture.IPV4;
import static dev.vt.edge.HttpEdgeFixture.IPV6;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.edge.EdgeTable;
import dev.vt.edge.relay.TestBackend;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the options of HTTP routes, wildcards and trusted proxies through one edge and its proxy process. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HttpOptionsTest {
    private static final String WILDCARD = "*.tenants.example.com";
    private static final String POST = "POST / HTTP/1.1\r\nHost: " + HOST + "\r\n";

    private HttpEdgeFixture fixture;
    private TestBackend first;
    private TestBackend second;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        fixture = new HttpEdgeFixture(directory);
        first = RawHttp.mirror("A");
        second = RawHttp.mirror("B");
        fixture.backends(first.port());
        List<EdgeCertificates.Certificate> certificates = new ArrayList<>(fixture.authority.site(HOST));
        certificates.addAll(fixture.authority.site(WILDCARD));
        fixture.certificates(certificates);
    }

    @AfterAll
    void stop() throws IOException {
        fixture.close();
        first.close();
        second.close();
    }

    private void serve(Map<String, Object> options, Integer... backends) throws Exception {
        fixture.routes(table -> table.http("rt_app", HOST, "", fixture.httpsPort, backends)
                .options(options)
                .settings(Json.convert(
                        Json.toTree(Map.of("http_port", fixture.plainPort, "trusted_proxies", List.of("127.0.0.0/8"))),
                        EdgeTable.Settings.class)));
    }

    private RawHttp.Message get(InetAddress from, String path, String... headers) throws IOException {
        try (RawHttp client = fixture.https(from, HOST)) {
            return client.write(request(path, headers)).read();
        }
    }

    private static String request(String path, String... headers) {
        StringBuilder request = new StringBuilder("GET " + path + " HTTP/1.1\r\nHost: " + HOST + "\r\n");
        List.of(headers).forEach(header -> request.append(header).append("\r\n"));
        return request + "\r\n";
    }

    @Test
    void aPrefixIsStrippedInAnySpelling() throws Exception {
        fixture.routes(table -> table.http("rt_api", HOST, "/api/v1", fixture.httpsPort, first.port())
                .options(Map.of("strip_prefix", true)));

        assertThat(get(IPV6, "/api/v1/users?q=/api/v1", "X-Forwarded-Prefix: /spoofed")
                        .body())
                .startsWith("A GET /users?q=/api/v1 ")
                .contains("X-Forwarded-Prefix: /api/v1\n")
                .doesNotContain("spoofed");
        assertThat(fixture.get("/api/v1?q").body()).startsWith("A GET /?q ");
        assertThat(fixture.get("/%61pi/v%31/a%2Fb").body()).startsWith("A GET /a%2Fb ");
    }

    @Test
    void aRedirectKeepsPathAndQueryAndNeedsNoInstance() throws Exception {
        serve(Map.of("redirect_to", "https://example.org"));

        RawHttp.Message response = fixture.get("//evil.test/a?b=c");

        assertThat(response.status()).isEqualTo(308);
        assertThat(response.header("Location")).containsExactly("https://example.org//evil.test/a?b=c");
    }

    @Test
    @Tag("roles")
    void aCookieHoldsInAnotherRegionUntilThatFallsSilent() throws Exception {
        try (ServerSocket lon = new ServerSocket(0, 1, IPV6);
                RawHttp client = fixture.https(HOST)) {
            lon.setSoTimeout(30_000);
            fixture.routes(table -> table.http(
                            "rt_app", HOST, "", fixture.httpsPort, first.port(), second.port(), lon.getLocalPort())
                    .options(Map.of("sticky", true))
                    .regions("fra", "iad", "lon")
                    .in("fra"));
            String cookie = fixture.get("/").header("Set-Cookie").getFirst().split(";")[0];
            assertThat(cookie).endsWith("=inst_" + first.port());

            client.write(request("/", "Cookie: " + cookie.split("=")[0] + "=inst_" + lon.getLocalPort()));

            // From here on, the probes fill the accept queue, and then get no response.
            try (Socket unanswered = acceptRequest(lon)) {
                assertThat(client.read().body()).startsWith("A GET / ");
                assertThat(new String(unanswered.getInputStream().readAllBytes(), ISO_8859_1))
                        .contains(HOST);
            }
        }
    }

    /** Skips the probes, which send nothing. */
    private static Socket acceptRequest(ServerSocket listener) throws IOException {
        for (int i = 0; i < 30; i++) {
            Socket socket = listener.accept();
            if (socket.getInputStream().read() >= 0) {
                return socket;
            }
            socket.close();
        }
        throw new AssertionError("no request arrived");
    }

    @Test
    void noindexAddsTheHeaderForSearchEngines() throws Exception {
        serve(Map.of("noindex", true), first.port());

        assertThat(fixture.get("/").header("X-Robots-Tag")).containsExactly("noindex");
    }

    @Test
    void theMaintenanceTextStaysText() throws Exception {
        serve(Map.of("maintenance", "Back <b>soon</b> & 100% well"), first.port());

        RawHttp.Message response = fixture.get("/");

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.body()).contains("Back &lt;b>soon&lt;/b> &amp; 100% well");
    }

    @Test
    void aPasswordIsRequiredAndNotForwarded() throws Exception {
        serve(Map.of("password_sha256", Digests.sha256Hex("se:cret".getBytes(ISO_8859_1))), first.port());

        assertThat(fixture.get("/").header("WWW-Authenticate"))
                .singleElement()
                .asString()
                .startsWith("Basic ");
        assertThat(fixture.curl("/", "-u", "ann:secret", "-w", "%{http_code}")).endsWith("401");
        assertThat(get(IPV6, "/", "Authorization: Basic ***").status()).isEqualTo(401);
        assertThat(fixture.curl("/", "-u", "ann:se:cret"))
                .startsWith("A GET / ")
                .doesNotContainIgnoringCase("authorization");
    }

    @Test
    void theAllowListAppliesToTheVisitorBehindATrustedProxyOnly() throws Exception {
        serve(Map.of("allow", List.of("198.51.100.0/24")), first.port());

        assertThat(get(IPV4, "/").status()).isEqualTo(403);
        assertThat(get(IPV6, "/", "X-Forwarded-For: 198.51.100.7").status()).isEqualTo(403);
        assertThat(get(IPV4, "/", "X-Forwarded-For: 198.51.100.7, 203.0.113.9").status())
                .isEqualTo(403);
        assertThat(get(IPV4, "/", "X-Forwarded-For: 198.51.100.7, unknown").status())
                .isEqualTo(403);
        assertThat(get(IPV4, "/", "X-Forwarded-For: 203.0.113.9, 198.51.100.7:4711", "X-Forwarded-For: 127.0.0.9")
                        .body())
                .contains("X-Forwarded-For: 198.51.100.7\n", "X-Real-IP: 198.51.100.7\n")
                .doesNotContain("203.0.113.9");
    }

    @Test
    void aPlainRequestIsServedOnlyIfATrustedProxyReceivedItOverHttps() throws Exception {
        serve(Map.of(), first.port());
        String forwarded = request("/", "X-Forwarded-Proto: https");

        try (RawHttp trusted = fixture.plain(IPV4);
                RawHttp other = fixture.plain(IPV6)) {
            assertThat(trusted.write(forwarded).read().body())
                    .startsWith("A GET / ")
                    .contains("X-Forwarded-Port: " + fixture.httpsPort + "\n");
            assertThat(trusted.write(request("/", "X-Forwarded-Proto: http"))
                            .read()
                            .status())
                    .isEqualTo(308);
            assertThat(other.write(forwarded).read().status()).isEqualTo(308);
        }
    }

    @Test
    void aLargeBodyIsRefusedWithAndWithoutALength() throws Exception {
        serve(Map.of("max_body_bytes", 5), first.port());

        for (String body :
                List.of("Content-Length: 6\r\n\r\n", "Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n3\r\ndef\r\n")) {
            try (RawHttp client = fixture.https(HOST)) {
                assertThat(client.write(POST + body).read().status()).isEqualTo(413);
            }
        }
        assertThat(fixture.curl("/", "-d", "12345")).endsWith("\n\n12345");
    }

    @Test
    void aVisitorStaysOnOneInstanceByAddressOrByCookie() throws Exception {
        serve(Map.of("sticky", true), first.port(), second.port());
        RawHttp.Message opening = get(IPV6, "/");
        String instance = opening.body().substring(0, 1);
        String cookie =
                "Cookie: a=b; " + opening.header("Set-Cookie").getFirst().replaceFirst(";.*", "");
        Set<String> others = new HashSet<>();

        for (int i = 1; i <= 30; i++) {
            String moved = "X-Forwarded-For: 198.51.100." + i;
            assertThat(get(IPV6, "/").body()).startsWith(instance);
            RawHttp.Message withCookie = get(IPV4, "/", moved, cookie);
            assertThat(withCookie.body()).startsWith(instance);
            assertThat(withCookie.header("Set-Cookie")).isEmpty();
            others.add(get(IPV4, "/", moved).body().substring(0, 1));
        }

        assertThat(others).containsExactlyInAnyOrder("A", "B");
        serve(Map.of("sticky", true), instance.equals("A") ? second.port() : first.port());
        assertThat(get(IPV6, "/", cookie).header("Set-Cookie")).hasSize(1);
    }

    @Test
    void textIsCompressedForClientsThatAcceptIt() throws Exception {
        String text = "0123456789".repeat(30_000);
        try (TestBackend site = RawHttp.backend(connection -> {
            String type = connection.read().lines().getFirst().split(" ")[1].substring(1);
            connection.write("HTTP/1.1 200 OK\r\nConnection: close\r\nETag: \"v1\"\r\nContent-Type: " + type
                    + "\r\nContent-Length: " + text.length() + "\r\n\r\n" + text);
        })) {
            serve(Map.of("compress", true), site.port());

            RawHttp.Message response = get(IPV6, "/text/html;charset=utf-8", "Accept-Encoding: br, gzip;q=0.5");

            assertThat(response.header("ETag")).containsExactly("W/\"v1\"");
            assertThat(response.header("Vary")).containsExactly("Accept-Encoding");
            assertThat(response.body()).hasSizeLessThan(10_000);
            try (GZIPInputStream in =
                    new GZIPInputStream(new ByteArrayInputStream(response.body().getBytes(ISO_8859_1)))) {
                assertThat(new String(in.readAllBytes(), ISO_8859_1)).isEqualTo(text);
            }
            assertThat(fixture.curl("/application/json", "--compressed", "-w", " %header{content-encoding}"))
                    .isEqualTo(text + " gzip");
            assertThat(get(IPV6, "/text/html", "Accept-Encoding: gzip;q=0").body())
                    .isEqualTo(text);
            assertThat(get(IPV6, "/image/png", "Accept-Encoding: gzip").body()).isEqualTo(text);
            assertThat(get(IPV6, "/text/event-stream", "Accept-Encoding: gzip").body())
                    .isEqualTo(text);
        }
    }

    @Test
    void aWildcardServesOneLabelAndLosesToAnExactName() throws Exception {
        fixture.routes(table -> table.http("rt_all", WILDCARD, "", fixture.httpsPort, first.port())
                .http("rt_one", "big.tenants.example.com", "", fixture.httpsPort, second.port()));

        try (RawHttp small = fixture.https("small.tenants.example.com");
                RawHttp big = fixture.https("big.tenants.example.com")) {
            assertThat(small.get("small.tenants.example.com", "/").body())
                    .startsWith("A ")
                    .contains("Host: small.tenants.example.com");
            assertThat(big.get("big.tenants.example.com", "/").body()).startsWith("B ");
            assertThat(small.get("other.tenants.example.com", "/").status()).isEqualTo(421);
        }
        for (String uncovered : List.of("tenants.example.com", "a.b.tenants.example.com")) {
            try (RawHttp client = fixture.https(uncovered)) {
                assertThatThrownBy(() -> client.get(uncovered, "/")).isInstanceOf(SSLException.class);
            }
        }
    }
}
