package dev.vt.control.network.certificate;

import static dev.vt.control.network.certificate.CertificatesTest.await;
import static dev.vt.control.network.certificate.CertificatesTest.awaitServed;
import static dev.vt.control.network.certificate.CertificatesTest.awaitShown;
import static dev.vt.control.network.certificate.CertificatesTest.configure;
import static dev.vt.control.network.certificate.CertificatesTest.post;
import static dev.vt.control.network.certificate.CertificatesTest.route;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The orders that routes cause, and those that they avoid, with a real server. */
class AcmeOrdersTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    @TempDir
    Path directory;

    private HttpServer port80;
    private Shop shop;
    private FakeEdge edge;

    @BeforeEach
    void start() throws IOException {
        shop = deployed(Shop.on(server));
        edge = new FakeEdge(server, "edge", true, Duration.ZERO);
        port80 = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        port80.createContext("/.well-known/acme-challenge/", exchange -> {
            String token = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
            byte[] answer = edge.answer(token).orElse("unknown").getBytes(StandardCharsets.US_ASCII);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        port80.start();
    }

    @AfterEach
    void stop() {
        edge.close();
        port80.stop(0);
    }

    private static Shop deployed(Shop shop) {
        shop.deployed("one", Shop.MANIFEST.substring(0, Shop.MANIFEST.indexOf("[[routes]]")));
        return shop;
    }

    private Pebble pebble(int certificatesPerWeek, String... hostnames) throws IOException, InterruptedException {
        Pebble pebble = new Pebble(directory, port80.getAddress().getPort());
        for (String hostname : hostnames) {
            pebble.pointAtLoopback(hostname);
        }
        configure(
                server,
                "acme",
                Json.object()
                        .put("directory", pebble.directoryUrl())
                        .put("dns_server", pebble.dnsServer())
                        .put("trusted_ca", pebble.trustedCa())
                        .put("certificates_per_week", certificatesPerWeek));
        return pebble;
    }

    private void remove(String route, String hostname) {
        shop.client().delete(route);
        await(
                "no certificate",
                () -> Optional.of(server.control().store().read(Certificate::all))
                        .filter(all ->
                                all.isEmpty() && edge.certificate(hostname).isEmpty()));
    }

    private Duration untilNextAttempt(JsonNode shown) {
        return Duration.between(
                server.now(), Instant.parse(shown.path("next_attempt_at").asText()));
    }

    @Test
    void aRemovedHostnameGetsItsCertificateBackOnlyInItsOwnOrg() throws Exception {
        try (Pebble _ = pebble(0, "shop.test")) {
            String route = route(shop, "shop.test", "/");
            X509Certificate first = awaitServed(edge, "shop.test", null);
            remove(route, "shop.test");

            server.advance(Duration.ofDays(2));
            route = route(deployed(shop.inAnotherOrg("other")), "shop.test", "/");
            assertThat(awaitServed(edge, "shop.test", null).getPublicKey()).isNotEqualTo(first.getPublicKey());
            remove(route, "shop.test");

            server.advance(Duration.ofDays(2));
            Shop staging = deployed(shop.another("staging"));
            route(staging, "shop.test", "/");
            assertThat(awaitServed(edge, "shop.test", null)).isEqualTo(first);
            awaitShown(staging, "shop.test", "/state", "valid");
        }
    }

    @Test
    void theLimitOfADomainDelaysANewNameButNoRenewalAndOutlastsARestart() throws Exception {
        try (Pebble _ = pebble(1, "a.shop.test", "b.shop.test", "c.shop.test")) {
            route(shop, "a.shop.test", "/");
            X509Certificate first = awaitServed(edge, "a.shop.test", null);
            route(shop, "b.shop.test", "/");
            JsonNode waiting = awaitShown(shop, "b.shop.test", "/reason_code", "rate_limited");
            assertThat(waiting.path("state").asText()).isEqualTo("pending");
            assertThat(waiting.path("detail").asText())
                    .contains("under shop.test")
                    .endsWith(waiting.path("next_attempt_at").asText());
            assertThat(untilNextAttempt(waiting)).isBetween(Duration.ofHours(167), Duration.ofHours(168));
            assertThat(post(shop, "b.shop.test", "renew").code()).isEqualTo("invalid_state");
            assertThat(post(shop, "a.shop.test", "renew").receiptStatus()).isEqualTo("applied");
            awaitServed(edge, "a.shop.test", first);

            server.advance(Duration.ofDays(7));
            awaitServed(edge, "b.shop.test", null);
            server.restart();
            Shop later = deployed(shop.another("later"));
            route(later, "c.shop.test", "/");
            awaitShown(later, "c.shop.test", "/reason_code", "rate_limited");
        }
    }

    @Test
    void theRetryAfterOfTheCaOutlastsTheRouteAndTheSettings() throws Exception {
        try (RateLimitedDirectory ca = new RateLimitedDirectory()) {
            ObjectNode acme = Json.object()
                    .put("directory", ca.url())
                    .put("trusted_ca", ca.trustedCa())
                    .put("dns_server", "127.0.0.1:" + Pebble.freePort());
            configure(server, "acme", acme);
            String route = route(shop, "shop.test", "/");
            JsonNode refused = awaitShown(shop, "shop.test", "/state", "failed");
            assertThat(refused.path("detail").asText()).contains("too many certificates");
            assertThat(untilNextAttempt(refused).toMinutes())
                    .isBetween(
                            RateLimitedDirectory.RETRY_AFTER.toMinutes() - 5,
                            RateLimitedDirectory.RETRY_AFTER.toMinutes());

            remove(route, "shop.test");
            configure(server, "acme", acme.put("email", "ops@example.com"));
            route(shop, "shop.test", "/");
            assertThat(awaitShown(shop, "shop.test", "/reason_code", "rate_limited")
                            .path("next_attempt_at"))
                    .isEqualTo(refused.path("next_attempt_at"));
            assertThat(ca.orders()).isEqualTo(1);
        }
    }
}
