package dev.vt.edge;

import static dev.vt.edge.HttpEdgeFixture.HOST;
import static dev.vt.edge.HttpEdgeFixture.IPV6;
import static dev.vt.edge.HttpEdgeFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.proto.FromEdge;
import dev.vt.edge.relay.TestBackend;
import dev.vt.edge.relay.TestPorts;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the edge starts, replaces and stops the proxy process. */
class HttpLifecycleTest {
    private HttpEdgeFixture fixture;
    private TestBackend mirror;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        fixture = new HttpEdgeFixture(directory);
        mirror = RawHttp.mirror("A");
    }

    @AfterEach
    void stop() throws IOException {
        fixture.close();
        mirror.close();
    }

    @Test
    void proxyRunsOnlyForHttpRoutesAndItsCrashLeavesL4Alone() throws Exception {
        assertThat(fixture.control.await(FromEdge::hasHello).getHello().getServesHttp())
                .isTrue();
        int rawPort = TestPorts.reserve();
        fixture.routes(table -> table.tcp("rt_raw", rawPort, mirror.port()));
        assertThat(fixture.edge.status().httpProxy().pid()).isZero();
        try (RawHttp raw = new RawHttp(new Socket(IPV6, rawPort))) {
            fixture.routes(table -> table.http("rt_app", HOST, "", fixture.httpsPort, mirror.port())
                    .tcp("rt_raw", rawPort, mirror.port()));
            fixture.certificates(fixture.authority.site(HOST));
            assertThat(fixture.get("/").status()).isEqualTo(200);

            proxy().destroyForcibly();
            fixture.control.await(
                    message -> message.getRouteStatus().getReasonCode().equals("http_proxy_down"));
            assertThat(raw.get(HOST, "/").status()).isEqualTo(200);
            assertThat(fixture.edge.reasonsNotReady()).isEmpty();
            assertThat(fixture.get("/").status()).as("waits for the new proxy").isEqualTo(200);
            fixture.control.await(
                    message -> message.getRouteStatus().getStatus().equals("bound"));

            ProcessHandle second = proxy();
            fixture.routes(table -> table.tcp("rt_raw", rawPort, mirror.port()));
            await(() -> !second.isAlive());
            assertThat(raw.get(HOST, "/").status()).isEqualTo(200);
        }
    }

    @Test
    void certificatesChangeUnderOpenConnectionsAndASuccessorServesThemWithoutAServer() throws Exception {
        fixture.backends(mirror.port());
        fixture.certificates(fixture.authority.site(HOST));
        List<EdgeCertificates.Certificate> renewed = fixture.authority.site(HOST);
        try (RawHttp open = fixture.https(HOST)) {
            Certificate first = certificate(open);
            fixture.certificates(renewed);
            try (RawHttp fresh = fixture.https(HOST)) {
                assertThat(certificate(fresh)).isNotEqualTo(first);
            }
            assertThat(open.get(HOST, "/").status()).isEqualTo(200);
        }

        String foreignKey = fixture.authority.site(HOST).getFirst().keyPem();
        fixture.certificates(List.of(
                new EdgeCertificates.Certificate(HOST, renewed.getFirst().chainPem(), foreignKey)));
        assertThat(fixture.edge.status().httpProxy().unusableCertificates()).containsExactly(HOST);
        assertThat(fixture.get("/").status())
                .as("the previous certificate stays")
                .isEqualTo(200);
        fixture.certificates(renewed);
        assertStoredEncrypted(renewed.getFirst());

        Edge old = fixture.edge;
        try (old) {
            FutureTask<Duration> drain = new FutureTask<>(old::drain);
            try (RawHttp busy = fixture.https(HOST)) {
                assertThat(busy.get(HOST, "/").status()).isEqualTo(200);
                fixture.edge = fixture.start(TestPorts.reserve());
                await(() -> fixture.edge.reasonsNotReady().isEmpty()
                        && busy.get(HOST, "/").status() == 200);
                Thread.ofPlatform().start(drain);
                // A draining edge closes a connection that is idle for 2 s, so new clients must not delay the busy one.
                FutureTask<Void> newClients = new FutureTask<>(() -> {
                    await(() -> {
                        assertThat(fixture.get("/").status()).isEqualTo(200);
                        return drain.isDone();
                    });
                    return null;
                });
                Thread.ofPlatform().start(newClients);
                await(() -> busy.get(HOST, "/").header("Connection").contains("close"));
                busy.socket.close();
                newClients.get();
            }
            assertThat(drain.get()).as("the configured drain time").hasSeconds(30);
            assertThat(old.status().openConnections()).isZero();
        }
        assertThat(fixture.get("/").status()).isEqualTo(200);
    }

    @Test
    void withoutASuccessorOpenConnectionsDelayTheExitOnlyBriefly() throws Exception {
        int rawPort = TestPorts.reserve();
        try (TestBackend tunnel = RawHttp.backend(connection -> {
            connection.readHead();
            connection.write("HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n");
            connection.in.readAllBytes();
        })) {
            fixture.routes(table -> table.http("rt_app", HOST, "", fixture.httpsPort, tunnel.port())
                    .tcp("rt_raw", rawPort, mirror.port()));
            fixture.certificates(fixture.authority.site(HOST));
            ProcessHandle proxy = proxy();
            try (RawHttp raw = new RawHttp(new Socket(IPV6, rawPort));
                    RawHttp webSocket = fixture.https(HOST)) {
                assertThat(raw.get(HOST, "/").status()).isEqualTo(200);
                webSocket.write(
                        "GET / HTTP/1.1\r\nHost: " + HOST + "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n");
                assertThat(webSocket.readHead().status()).isEqualTo(101);

                assertThat(fixture.edge.drain()).hasSeconds(5);
                fixture.edge.close();

                await(() -> !proxy.isAlive());
                fixture.edge = fixture.start(fixture.control.port());
            }
        }
    }

    private void assertStoredEncrypted(EdgeCertificates.Certificate certificate) throws IOException {
        String keyLine = certificate.keyPem().lines().toList().get(2);
        try (Stream<Path> files = Files.walk(fixture.dataDir)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain(keyLine);
            }
        }
        for (String name : List.of("certificates.enc", "certificates.key")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(fixture.dataDir.resolve(name))))
                    .isEqualTo("rw-------");
        }
    }

    private ProcessHandle proxy() {
        return ProcessHandle.of(fixture.edge.status().httpProxy().pid()).orElseThrow();
    }

    private static Certificate certificate(RawHttp client) throws IOException {
        return ((SSLSocket) client.socket).getSession().getPeerCertificates()[0];
    }
}
