package dev.vt.edge;

import static dev.vt.edge.HttpEdgeFixture.HOST;
import static dev.vt.edge.HttpEdgeFixture.IPV4;
import static dev.vt.edge.HttpEdgeFixture.IPV6;
import static dev.vt.edge.HttpEdgeFixture.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.edge.RawHttp.Message;
import dev.vt.edge.relay.TestBackend;
import dev.vt.edge.relay.TestPorts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests request handling through one edge and its proxy process. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HttpRequestsTest {
    private static final String SIBLING = "www.example.com";
    private static final String OTHER = "other.example.org";
    private static final String POST = "POST / HTTP/1.1\r\nHost: " + HOST + "\r\n";

    private HttpEdgeFixture fixture;
    private TestBackend mirror;
    private List<EdgeCertificates.Certificate> certificates;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        fixture = new HttpEdgeFixture(directory);
        mirror = RawHttp.mirror("A");
        fixture.backends(mirror.port());
        certificates = new ArrayList<>(fixture.authority.site(HOST, SIBLING));
        certificates.addAll(fixture.authority.site(OTHER));
        fixture.certificates(certificates);
    }

    @BeforeEach
    void routeToMirror() throws Exception {
        fixture.backends(mirror.port());
        fixture.certificates(certificates);
    }

    @AfterAll
    void stop() throws IOException {
        fixture.close();
        mirror.close();
    }

    @Test
    void heartbeatsReportTheRequestRateOfEachInstance() throws Exception {
        // Traffic must continue, because a heartbeat reports only the proxy's latest measurement.
        try (ScheduledExecutorService traffic = Executors.newSingleThreadScheduledExecutor()) {
            var _ = traffic.scheduleWithFixedDelay(this::getRoot, 0, 500, TimeUnit.MILLISECONDS);

            assertThat(fixture.control.awaitRequestRates())
                    .allSatisfy(rate -> assertThat(rate.asDouble()).isPositive());
        }
    }

    private void getRoot() {
        try {
            fixture.get("/");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void longestPrefixWinsOnSegmentBoundariesAndIsNotStripped() throws Exception {
        try (TestBackend api = RawHttp.mirror("B")) {
            fixture.routes(table -> table.http("rt_api", HOST, "/api", fixture.httpsPort, api.port())
                    .http("rt_app", HOST, "", fixture.httpsPort, mirror.port()));
            assertThat(fixture.get("/api").body()).startsWith("B GET /api HTTP/1.1");
            assertThat(fixture.get("/api/x?y=/../z").body()).startsWith("B GET /api/x?y=/../z ");
            assertThat(fixture.get("/apix").body()).startsWith("A GET /apix ");
            assertThat(fixture.get("/api/%2e%2E/admin").body()).startsWith("A GET /admin ");
            assertThat(fixture.get("/x/../%61pi/").body()).startsWith("B GET /%61pi/ ");
            assertThat(fixture.get("/api/..%2fadmin").status()).isEqualTo(400);
        }
    }

    @Test
    void forwardingHeadersAreSetAndThoseOfClientsRemoved() throws Exception {
        try (RawHttp client = fixture.https(IPV4, HOST)) {
            String seen = client.write(POST + "X-Forwarded-For: spoofed\r\nX_Forwarded_Proto: spoofed\r\n"
                            + "Forwarded: spoofed\r\nX-Real-IP: spoofed\r\nX-Private: spoofed\r\n"
                            + "Connection: X-Private, X-Forwarded-For, Content-Length, Host\r\n"
                            + "Content-Length: 2\r\n\r\nhi")
                    .read()
                    .body();
            assertThat(seen)
                    .doesNotContain("spoofed")
                    .contains("\nHost: " + HOST, "X-Forwarded-For: 127.0.0.1\n", "X-Forwarded-Proto: https\n")
                    .contains("Forwarded: for=127.0.0.1;host=\"" + HOST + "\";proto=https\n")
                    .endsWith("\n\nhi");
        }
    }

    @Test
    void http2RequestsReachTheBackendAsHttp1() throws Exception {
        String output = fixture.curl("/x", "-d", "hello", "-H", "X-Forwarded-For: spoofed", "-w", " %{http_version}");
        assertThat(output)
                .startsWith("A POST /x HTTP/1.1\n")
                .contains("X-Forwarded-For: ::1\n")
                .doesNotContain("spoofed", "x-http2")
                .endsWith("\n\nhello 2");
        assertThat(fixture.curl("/", "--tls-max", "1.2")).startsWith("A GET / ");
    }

    @Test
    void largeBodiesPassInBothDirectionsOverBothProtocols(@TempDir Path directory) throws Exception {
        String body = "0123456789abcdef".repeat(200_000);
        Path file = Files.writeString(directory.resolve("body"), body);
        for (String protocol : List.of("--http1.1", "--http2")) {
            assertThat(fixture.curl("/", protocol, "-T", file.toString()).endsWith("\n\n" + body))
                    .as(protocol)
                    .isTrue();
        }
    }

    @Test
    void plainPortServesChallengeFilesAndNothingElse() throws Exception {
        Path directory = Files.createDirectories(fixture.dataDir.resolve("challenges"));
        Files.writeString(directory.resolve("from-file"), "from-file.key");
        Files.createSymbolicLink(directory.resolve("link"), directory.resolve("from-file"));
        try (RawHttp client = fixture.plain(IPV6)) {
            String path = "/.well-known/acme-challenge/";
            assertThat(client.get(OTHER, path + "from-file").body()).isEqualTo("from-file.key");
            for (String name : List.of("link", "missing", "../admin.json")) {
                assertThat(client.get(OTHER, path + name).status()).as(name).isIn(400, 404);
            }
        }
    }

    @Test
    void aPlainRouteReceivesItsChallengesWithoutARedirect() throws Exception {
        fixture.routes(table -> table.http("rt_plain", "own.test", "", 80, mirror.port()));
        try (RawHttp client = fixture.plain(IPV4)) {
            assertThat(client.get("own.test", "/.well-known/acme-challenge/own").body())
                    .contains("/.well-known/acme-challenge/own", "X-Forwarded-Proto: http\n");
        }
    }

    @Test
    void plainPortAnswersChallengesAndRedirectsTheRest() throws Exception {
        fixture.certificates(certificates, new EdgeCertificates.Challenge(HOST, "token", "token.key"));
        for (InetAddress address : List.of(IPV6, IPV4)) {
            try (RawHttp client = fixture.plain(address)) {
                assertThat(client.get(HOST, "/.well-known/acme-challenge/token").body())
                        .isEqualTo("token.key");
                assertThat(client.get(OTHER, "/.well-known/acme-challenge/token")
                                .status())
                        .isEqualTo(404);
                Message redirect = client.get(HOST + ":80", "/a?b");
                assertThat(redirect.status()).isEqualTo(308);
                assertThat(redirect.header("Location"))
                        .containsExactly("https://" + HOST + ":" + fixture.httpsPort + "/a?b");
            }
        }
    }

    @Test
    void httpsPortAnswersChallengesAndForwardsOtherTokens() throws Exception {
        fixture.certificates(certificates, new EdgeCertificates.Challenge(HOST, "token", "token.key"));
        assertThat(fixture.get("/.well-known/acme-challenge/token").body()).isEqualTo("token.key");
        Message forwarded = fixture.get("/.well-known/acme-challenge/of-the-app");
        assertThat(forwarded.status()).isEqualTo(200);
        assertThat(forwarded.body()).isNotEqualTo("token.key");
    }

    @Test
    void aHostnameWithoutACertificateServesOnlyItsChallengeOverTls() throws Exception {
        String path = "/.well-known/acme-challenge/token";
        fixture.certificates(List.of(), new EdgeCertificates.Challenge(HOST, "token", "token.key"));
        assertThat(fixture.curl(path, "--insecure")).isEqualTo("token.key");
        assertThat(fixture.curl("/", "--insecure", "-o", "/dev/null", "-w", "%{http_code}"))
                .isEqualTo("421");

        fixture.certificates(List.of());
        assertThat(fixture.curl(path, "--insecure")).contains("unrecognized name");
    }

    @Test
    void theNameOfAServerAnswersItsChallengeOverTlsWithoutARoute() throws Exception {
        Path directory = Files.createDirectories(fixture.dataDir.resolve("challenges"));
        Files.writeString(directory.resolve("of-the-api"), "of-the-api.key");
        String path = "/.well-known/acme-challenge/of-the-api";
        fixture.certificates(List.of());
        fixture.routes(table -> table.http("rt_c", OTHER, "", fixture.httpsPort, mirror.port()));
        assertThat(fixture.curl(path, "--insecure")).contains("unrecognized name");

        Path marker = Files.createFile(directory.resolve(HOST + ".host"));
        assertThat(fixture.curl(path, "--insecure")).isEqualTo("of-the-api.key");
        Files.delete(marker);
    }

    @Test
    void hostOfAnotherCertificateIsMisdirected() throws Exception {
        fixture.routes(table -> table.http("rt_a", HOST, "", fixture.httpsPort, mirror.port())
                .http("rt_b", SIBLING, "", fixture.httpsPort, mirror.port())
                .http("rt_c", OTHER, "", fixture.httpsPort, mirror.port())
                .http("rt_d", "pending.example.com", "", fixture.httpsPort, mirror.port()));
        try (RawHttp client = fixture.https(HOST)) {
            assertThat(client.get(SIBLING, "/").status()).isEqualTo(200);
            assertThat(client.get(OTHER, "/").status()).isEqualTo(421);
            assertThat(client.get(HOST, "https://" + OTHER + "/").status()).isEqualTo(421);
        }
        try (RawHttp client = fixture.https("pending.example.com")) {
            assertThatThrownBy(() -> client.get("pending.example.com", "/")).hasMessageContaining("unrecognized_name");
        }
    }

    @Test
    void passthroughSharesThePortButNotSharedIpv4() throws Exception {
        CountDownLatch reached = new CountDownLatch(1);
        try (TestBackend passthrough = new TestBackend((socket, in, out) -> reached.countDown())) {
            fixture.routes(table -> table.http("rt_app", HOST, "", fixture.httpsPort, mirror.port())
                    .tls("rt_tls", OTHER, fixture.httpsPort, passthrough.port()));
            try (RawHttp client = fixture.https(IPV4, OTHER)) {
                assertThatThrownBy(() -> client.get(OTHER, "/"))
                        .isInstanceOf(SSLException.class)
                        .hasMessageContaining("unrecognized_name");
            }
            assertThat(passthrough.accepted()).isZero();
            try (RawHttp client = fixture.https(IPV6, OTHER)) {
                assertThatThrownBy(() -> client.get(OTHER, "/")).isInstanceOf(IOException.class);
            }
            await(() -> reached.getCount() == 0);
            assertThat(fixture.get("/").status()).isEqualTo(200);
        }
    }

    @Test
    void withoutAHealthyBackendThePageIs503() throws Exception {
        for (Integer[] backends : List.of(new Integer[0], new Integer[] {TestPorts.reserve()})) {
            fixture.backends(backends);
            Message page = fixture.get("/");
            assertThat(page.status()).isEqualTo(503);
            assertThat(page.header("Retry-After")).containsExactly("5");
            assertThat(page.body()).contains("<h1>Service Unavailable</h1>");
        }
    }

    @Test
    void ambiguousRequestsAreRefusedAndTheirConnectionClosed() throws Exception {
        List<String> heads = List.of(
                "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n",
                "Content-Length: 5\r\nContent-Length: 6\r\n",
                "Content-Length: +5\r\n",
                "Transfer-Encoding: gzip, chunked\r\n",
                "Transfer-Encoding: chunked\r\nTransfer-Encoding: identity\r\n",
                "Transfer-Encoding : chunked\r\n",
                "Transfer-Encoding:\r\n chunked\r\n",
                "X: a\nContent-Length: 5\r\n",
                "X: a\0b\r\nContent-Length: 5\r\n",
                "Host: second.example.com\r\nContent-Length: 5\r\n");
        for (String head : heads) {
            try (RawHttp client = fixture.https(HOST)) {
                client.write(POST + head + "\r\n0\r\n\r\nGET / HTTP/1.1\r\nHost: " + HOST + "\r\n\r\n");
                assertThat(client.read().status()).as(head).isEqualTo(400);
                assertThat(client.in.read()).as(head).isEqualTo(-1);
            }
        }
        try (RawHttp client = fixture.https(HOST)) {
            assertThat(client.write(POST + "X: " + "a".repeat(40_000) + "\r\n\r\n")
                            .read()
                            .status())
                    .isEqualTo(431);
        }
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws Exception {
        try (RawHttp client = fixture.https(HOST)) {
            client.write(POST + "Content-Length: 3\r\n\r\none" + "GET / HTTP/1.1\r\nHost: " + OTHER + "\r\n\r\n" + POST
                    + "Transfer-Encoding: chunked\r\n\r\n3\r\ntwo\r\n0\r\n\r\n");
            assertThat(client.read().body()).endsWith("one");
            assertThat(client.read().status()).isEqualTo(421);
            assertThat(client.read().body()).endsWith("two");
        }
    }

    @Test
    void http10BackendThatClosesEachConnectionKeepsTheClientsOpen() throws Exception {
        try (TestBackend old = RawHttp.backend(connection -> {
                    connection.read();
                    connection.write("HTTP/1.0 200 OK\r\n\r\nuntil close");
                });
                RawHttp client = fixture.https(HOST)) {
            fixture.backends(old.port());
            assertThat(client.get(HOST, "/").body()).isEqualTo("until close");
            client.write(POST + "Expect: 100-continue\r\nContent-Length: 1\r\n\r\n");
            assertThat(client.read().status()).isEqualTo(100);
            assertThat(client.write("x").read().body()).isEqualTo("until close");
            assertThat(client.write("HEAD / HTTP/1.1\r\nHost: " + HOST + "\r\n\r\n")
                            .readHead()
                            .status())
                    .isEqualTo(200);
            assertThat(client.get(HOST, "/").body()).isEqualTo("until close");
            assertThat(fixture.curl("/")).isEqualTo("until close");
        }
    }

    @Test
    void bodiesStreamInBothDirectionsAtOnce() throws Exception {
        try (TestBackend duplex = RawHttp.backend(connection -> {
                    connection.readHead();
                    connection.write("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
                    connection.write("4\r\n" + connection.chunk() + "\r\n");
                    connection.chunk();
                });
                RawHttp client = fixture.https(HOST)) {
            fixture.backends(duplex.port());
            assertThat(client.write(POST + "Transfer-Encoding: chunked\r\n\r\n")
                            .readHead()
                            .status())
                    .isEqualTo(200);
            assertThat(client.write("4\r\nping\r\n").chunk()).isEqualTo("ping");
            client.write("0\r\n\r\n");
            assertThatThrownBy(client::chunk).as("a truncated response is cut").isInstanceOf(IOException.class);
        }
    }

    @Test
    void aSlowClientHoldsTheBackendBack() throws Exception {
        AtomicLong written = new AtomicLong();
        try (TestBackend endless = RawHttp.backend(connection -> {
                    connection.read();
                    OutputStream out =
                            connection.write("HTTP/1.0 200 OK\r\n\r\n").socket.getOutputStream();
                    for (byte[] block = new byte[1 << 16]; written.get() < 1L << 28; written.addAndGet(block.length)) {
                        out.write(block);
                    }
                });
                RawHttp client = fixture.https(HOST)) {
            fixture.backends(endless.port());
            client.write("GET / HTTP/1.1\r\nHost: " + HOST + "\r\n\r\n");
            for (int i = 0; i < 8000; i++) {
                client.text(1024);
            }
            assertThat(written).hasValueLessThan(48L << 20);
        }
    }

    @Test
    void webSocketBecomesATunnel() throws Exception {
        try (TestBackend echo = RawHttp.backend(connection -> {
                    String upgrade = connection.readHead().header("Upgrade").getFirst();
                    connection.write("HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: " + upgrade
                            + "\r\nSec-WebSocket-Accept: x\r\n\r\nfirst");
                    connection.write(connection.text(6));
                });
                RawHttp client = fixture.https(HOST)) {
            fixture.backends(echo.port());
            client.write("GET / HTTP/1.1\r\nHost: " + HOST + "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n");
            assertThat(client.readHead().header("Upgrade")).containsExactly("websocket");
            assertThat(client.text(5)).isEqualTo("first");
            assertThat(client.write("second").text(6)).isEqualTo("second");
            assertThat(client.in.read()).isEqualTo(-1);
        }
    }

    @Test
    void connectFailureGoesToTheNextBackend() throws Exception {
        fixture.backends(TestPorts.reserve(), mirror.port());
        try (RawHttp client = fixture.https(HOST)) {
            for (int i = 0; i < 4; i++) {
                assertThat(client.write(POST + "Content-Length: 2\r\n\r\nhi")
                                .read()
                                .body())
                        .endsWith("hi");
            }
        }
    }

    @Test
    void onlyIdempotentRequestsAreSentAgainAfterTheBackendCloses() throws Exception {
        AtomicInteger requests = new AtomicInteger();
        try (TestBackend flaky = RawHttp.backend(connection -> {
                    for (Message request = connection.read();
                            requests.incrementAndGet() % 2 == 1;
                            request = connection.read()) {
                        connection.ok(request.body());
                    }
                });
                RawHttp client = fixture.https(HOST)) {
            fixture.backends(flaky.port());
            assertThat(client.get(HOST, "/").status()).isEqualTo(200);
            assertThat(client.write(POST.replace("POST", "PUT") + "Content-Length: 2\r\n\r\nhi")
                            .read()
                            .body())
                    .isEqualTo("hi");
            assertThat(client.write(POST + "Content-Length: 2\r\n\r\nhi").read().status())
                    .isEqualTo(502);
            assertThat(requests).hasValue(4);
        }
    }

    @Test
    void requestInFlightFinishesWhileItsBackendLeavesTheTable() throws Exception {
        try (TestBackend next = RawHttp.mirror("B");
                RawHttp client = fixture.https(HOST)) {
            client.write(POST + "Expect: 100-continue\r\nContent-Length: 2\r\n\r\n")
                    .read();
            fixture.backends(next.port());
            assertThat(client.write("hi").read().body()).startsWith("A ").endsWith("hi");
            assertThat(client.get(HOST, "/").body()).startsWith("B ");
        }
    }

    @Test
    void bytesAfterAResponseNeverReachTheNextRequest() throws Exception {
        try (TestBackend sloppy = RawHttp.backend(connection -> {
                    connection.read();
                    connection.write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nokHTTP/1.1 418 Stray\r\n");
                    connection.read();
                    connection.write("Content-Length: 0\r\n\r\n");
                });
                RawHttp client = fixture.https(HOST)) {
            fixture.backends(sloppy.port());
            assertThat(client.get(HOST, "/").status()).isEqualTo(200);
            assertThat(client.get(HOST, "/").status()).isEqualTo(200);
        }
    }

    @Test
    void requestsAreLoggedWithoutTheirQueryAndCounted() throws Exception {
        fixture.get("/logged?token=hidden");
        Path log = fixture.dataDir.resolve("http-access.log");
        await(() -> Files.exists(log) && Files.readString(log).contains("/logged"));
        assertThat(Files.readString(log))
                .contains("\"path\":\"/logged\",\"status\":200,\"route_id\":\"rt_app\"")
                .doesNotContain("hidden");
        await(() -> fixture.edge.metrics().contains("vt_edge_http_route_requests_total{route=\"rt_app\"}"));
        await(() -> fixture.edge.status().openConnections() == 0);
    }
}
