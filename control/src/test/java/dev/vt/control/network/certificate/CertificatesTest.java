package dev.vt.control.network.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.edge.EdgeTable;
import dev.vt.control.crypto.ca.MemberIdentity;
import dev.vt.control.server.ControlPlane;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** From a route to its certificate on the edges, with a real server and a real ACME directory. */
class CertificatesTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    static <T> T await(String what, Supplier<Optional<T>> found) {
        long deadline = System.nanoTime() + Duration.ofSeconds(90).toNanos();
        Optional<T> result = found.get();
        while (result.isEmpty()) {
            assertThat(deadline - System.nanoTime()).as(what).isPositive();
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            result = found.get();
        }
        return result.get();
    }

    private Shop shop() {
        Shop shop = Shop.on(server);
        shop.deployed("one", Shop.MANIFEST);
        return shop;
    }

    static String route(Shop shop, String hostname, String prefix) {
        ObjectNode body =
                Json.object().put("kind", "http").put("hostname", hostname).put("path_prefix", prefix);
        body.putObject("target").put("process_type", "web").put("port", "https");
        return shop.org() + "/routes/"
                + shop.client().post(shop.env() + "/routes", body).id();
    }

    static JsonNode awaitShown(Shop shop, String hostname, String pointer, String value) {
        return await(
                hostname + pointer + " = " + value,
                () -> Optional.of(shop.client()
                                .get(shop.env() + "/certificates/" + hostname)
                                .json())
                        .filter(shown -> shown.at(pointer).asText().equals(value)));
    }

    static X509Certificate awaitServed(FakeEdge edge, String hostname, @Nullable X509Certificate before) {
        EdgeCertificates.Certificate served = await(
                "a new certificate of " + hostname,
                () -> edge.certificate(hostname)
                        .filter(each -> !TestCertificate.parse(each.chainPem()).equals(before)));
        X509Certificate leaf = TestCertificate.parse(served.chainPem());
        assertThat(CertificateKeys.matches(PemBlocks.privateKey(served.keyPem()), leaf))
                .isTrue();
        return leaf;
    }

    static TestReply post(Shop shop, String hostname, String action) {
        return shop.client().send("POST", shop.env() + "/certificates/" + hostname + "/" + action, null);
    }

    static void configure(TestServer server, String section, ObjectNode keys) {
        configure(server, Json.object().set(section, keys));
    }

    static void configure(TestServer server, ObjectNode document) {
        long revision = server.operator()
                .get("/v1/cluster/config")
                .json()
                .path("resource_version")
                .asLong();
        ObjectNode body = Json.object();
        body.set("document", document);
        TestReply reply = server.operator().ifMatch(revision).put("/v1/cluster/config", body);
        assertThat(reply.status()).as(reply.toString()).isEqualTo(200);
    }

    @Test
    void aLocalNameIsSignedByTheClustersCaRenewedAndRemovedWithItsLastRoute() throws GeneralSecurityException {
        Shop shop = shop();
        configure(server, "edge", Json.object().put("http_port", 8080));
        try (FakeEdge edge = new FakeEdge(server, "new", true, Duration.ZERO);
                FakeEdge old = new FakeEdge(server, "old", false, Duration.ZERO)) {
            String root = route(shop, "shop.localhost", "/");
            String api = route(shop, "shop.localhost", "/api");
            X509Certificate first = awaitServed(edge, "shop.localhost", null);

            first.verify(TestCertificate.parse(shop.client()
                            .get("/v1/ca")
                            .json()
                            .path("certificates")
                            .asText())
                    .getPublicKey());
            assertThat(first.getSubjectAlternativeNames()).containsExactly(List.of(2, "shop.localhost"));
            assertThat(first.getExtendedKeyUsage()).as("serverAuth only").containsExactly("1.3.6.1.5.5.7.3.1");
            assertThat(MemberIdentity.of(first)).isEmpty();
            EdgeTable table = await(
                    "both routes",
                    () -> Optional.of(edge.table()).filter(each -> each.routes().size() == 3));
            assertThat(table.routes())
                    .extracting(EdgeTable.Route::pathPrefix)
                    .containsExactlyInAnyOrder(null, null, "/api");
            assertThat(Objects.requireNonNull(table.settings()).httpPort()).isEqualTo(8080);
            assertThat(awaitShown(shop, "shop.localhost", "/edges_current", "1")
                            .path("edges")
                            .asInt())
                    .isEqualTo(1);

            server.advance(Duration.ofDays(21));
            shop.client().delete(api);
            assertThat(awaitServed(edge, "shop.localhost", first).getNotAfter()).isAfter(first.getNotAfter());

            shop.route("marker.example.com");
            await(
                    "a later table",
                    () -> Optional.of(old.table()).filter(each -> each.routes().size() >= 2));
            assertThat(old.table().routes()).extracting(EdgeTable.Route::kind).containsOnly("tls_passthrough");
            assertThat(old.certificates()).isEmpty();

            shop.client().delete(root);
            await(
                    "no certificate",
                    () -> edge.certificates().filter(all -> all.certificates().isEmpty()));
            assertThat(server.control().store().read(CertificateVault::sealed)).isEmpty();
        }
    }

    @Test
    void environmentsShareTheCertificateOfAHostnameUntilItsLastRouteIsDeleted() {
        Shop shop = shop();
        Shop blog = shop.another("blog");
        blog.deployed("one", Shop.MANIFEST.replace("shop.example.com", "blog.example.com"));
        TestCertificate own = TestCertificate.ca("own", null).issue("www.shop.test");
        String root = route(shop, "www.shop.test", "/");
        assertThat(blog.client().get(blog.env() + "/certificates/www.shop.test").code())
                .isEqualTo("not_found");
        String posts = route(blog, "www.shop.test", "/blog");
        awaitShown(blog, "www.shop.test", "/env_id", shop.envId());
        try (FakeEdge edge = new FakeEdge(server, "edge", true, Duration.ZERO)) {
            blog.client()
                    .put(
                            blog.env() + "/certificates/www.shop.test",
                            Json.object().put("certificate", own.pem()).put("private_key", own.keyPem()));
            awaitShown(shop, "www.shop.test", "/source", "uploaded");
            assertThat(blog.client().get(blog.env() + "/certificates").json().path("items"))
                    .hasSize(1);

            shop.client().delete(root);
            assertThat(awaitShown(blog, "www.shop.test", "/env_id", blog.envId())
                            .path("managed")
                            .asBoolean())
                    .isFalse();
            awaitShown(blog, "www.shop.test", "/edges_current", "1");
            assertThat(awaitServed(edge, "www.shop.test", null)).isEqualTo(own.certificate());
            assertThat(shop.client().get(shop.env() + "/certificates").json().path("items"))
                    .isEmpty();

            shop.client().delete(posts);
            await(
                    "no certificate",
                    () -> edge.certificates().filter(all -> all.certificates().isEmpty()));
            assertThat(server.control().store().read(CertificateVault::sealed)).isEmpty();
        }
    }

    @Test
    void aLocalWildcardIsSignedByTheClustersCa() throws GeneralSecurityException {
        Shop shop = shop();
        try (FakeEdge edge = new FakeEdge(server, "new", true, Duration.ZERO)) {
            route(shop, "*.shop.localhost", "/");

            assertThat(awaitServed(edge, "*.shop.localhost", null).getSubjectAlternativeNames())
                    .containsExactly(List.of(2, "*.shop.localhost"));
            awaitShown(shop, "*.shop.localhost", "/edges_current", "1");
        }
    }

    @Test
    void aCertificateIsWithdrawnWhenAnotherServerHasItsName() throws Exception {
        Shop shop = shop();
        route(shop, "two.corp.internal", "/");
        awaitShown(shop, "two.corp.internal", "/state", "valid");

        X509Certificate ofServer =
                TestCertificate.ca("cluster", null).issue("Two.corp.internal").certificate();
        ControlPlane control = server.control();
        try (AutoCloseable _ = new ServerNames().publish("srv_two", ofServer, control.store(), control.system())) {
            awaitShown(shop, "two.corp.internal", "/reason_code", "server_name");
        }
        // Any change of routes wakes the reconciler.
        route(shop, "two.corp.internal", "/api");
        assertThat(awaitShown(shop, "two.corp.internal", "/state", "failed").has("fingerprint"))
                .isFalse();
        assertThat(control.store().read(CertificateVault::sealed)).isEmpty();
    }

    @Test
    void anUploadIsSealedServedAndCanBeReplacedByAManagedCertificate() {
        Shop shop = shop();
        TestCertificate own = TestCertificate.ca("own", null).issue("*.shop.internal");
        ObjectNode upload = Json.object().put("certificate", own.pem()).put("private_key", own.keyPem());
        String path = shop.env() + "/certificates/www.shop.internal";
        assertThat(shop.client().put(path, upload).code()).isEqualTo("not_found");
        try (FakeEdge edge = new FakeEdge(server, "edge", true, Duration.ZERO)) {
            route(shop, "www.shop.internal", "/");
            X509Certificate managed = awaitServed(edge, "www.shop.internal", null);

            assertThat(shop.client().put(path, upload).resource().path("source").asText())
                    .isEqualTo("uploaded");
            assertThat(awaitServed(edge, "www.shop.internal", managed)).isEqualTo(own.certificate());
            assertThat(shop.client().put(path, upload).receiptStatus()).isEqualTo("unchanged");
            String key =
                    Base64.getEncoder().encodeToString(own.pair().getPrivate().getEncoded());
            assertThat(server.everyColumn())
                    .doesNotContain(key.substring(48, 72))
                    .doesNotContain("PRIVATE KEY");
            assertThat(post(shop, "www.shop.internal", "renew").code()).isEqualTo("invalid_state");

            post(shop, "www.shop.internal", "manage");
            assertThat(awaitServed(edge, "www.shop.internal", own.certificate()).getIssuerX500Principal())
                    .isEqualTo(managed.getIssuerX500Principal());

            route(shop, "shop.acme.dev", "/");
            assertThat(awaitShown(shop, "shop.acme.dev", "/state", "failed")
                            .path("reason_code")
                            .asText())
                    .isEqualTo("acme_disabled");
        }
    }

    @Test
    void acmeExplainsEachFailureAndValidatesOnlyWhenTheSlowestEdgeHasTheAnswer(@TempDir Path directory)
            throws IOException, InterruptedException {
        Shop shop = shop();
        HttpServer port80 = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (FakeEdge fast = new FakeEdge(server, "fast", true, Duration.ZERO);
                FakeEdge slow = new FakeEdge(server, "slow", true, Duration.ofSeconds(1));
                Pebble pebble = new Pebble(directory, port80.getAddress().getPort())) {
            port80.createContext("/.well-known/acme-challenge/", exchange -> {
                String token = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
                byte[] answer = slow.answer(token).orElse("unknown").getBytes(StandardCharsets.US_ASCII);
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
                exchange.close();
            });
            port80.start();
            await("the slow edge", slow::certificates);
            ObjectNode acme = Json.object()
                    .put("directory", pebble.directoryUrl())
                    .put("dns_server", pebble.dnsServer())
                    .put("email", "ops@example.com");
            configure(server, "acme", acme);
            route(shop, "shop.test", "/");
            assertThat(awaitShown(shop, "shop.test", "/reason_code", "ca_unreachable")
                            .path("detail")
                            .asText())
                    .contains("acme.trusted_ca");

            configure(server, "acme", acme.put("trusted_ca", pebble.trustedCa()));
            assertThat(awaitShown(shop, "shop.test", "/reason_code", "validation_failed")
                            .path("state")
                            .asText())
                    .isEqualTo("failed");
            assertThat(awaitShown(shop, "shop.test", "/dns/status", "missing")
                            .at("/dns/detail")
                            .asText())
                    .contains("shop.test A 127.0.0.1");

            // Past the next DNS check, but within the backoff.
            pebble.pointAtLoopback("shop.test");
            server.advance(Duration.ofSeconds(15));
            X509Certificate first = awaitServed(fast, "shop.test", null);
            assertThat(first.getIssuerX500Principal().getName()).contains("Pebble");
            assertThat(awaitShown(shop, "shop.test", "/edges_current", "2")
                            .path("state")
                            .asText())
                    .isEqualTo("valid");

            configure(server, "acme", acme.put("email", "new@example.com"));
            assertThat(post(shop, "shop.test", "renew").receiptStatus()).isEqualTo("applied");
            assertThat(awaitServed(fast, "shop.test", first).getPublicKey()).isNotEqualTo(first.getPublicKey());
            assertThat(fast.certificates().orElseThrow().challenges()).isEmpty();
        } finally {
            port80.stop(0);
        }
    }
}
