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
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The cluster's wildcard certificate, with a real server and a real ACME directory. */
class WildcardCertificateTest {
    private static final String PATH = "/v1/wildcard-certificate";

    @RegisterExtension
    final TestServer server = new TestServer();

    private Shop shop() {
        Shop shop = Shop.on(server);
        shop.deployed("one", Shop.MANIFEST.substring(0, Shop.MANIFEST.indexOf("[[routes]]")));
        return shop;
    }

    private void appDomain(String domain) {
        configure(server, "edge", Json.object().put("app_domain", domain));
    }

    private TestReply request(String action) {
        return server.operator().send("POST", PATH + "/" + action, null);
    }

    private static ObjectNode body(TestCertificate certificate) {
        return Json.object().put("certificate", certificate.pem()).put("private_key", certificate.keyPem());
    }

    private JsonNode awaitWildcard(String pointer, String value) {
        return await(
                pointer + " = " + value,
                () -> Optional.of(server.operator().get(PATH).json().path("certificate"))
                        .filter(shown -> shown.at(pointer).asText().equals(value)));
    }

    private static void awaitNoEntry(FakeEdge edge, String hostname) {
        await(
                "no certificate of " + hostname,
                () -> Optional.of(edge)
                        .filter(each -> each.certificate(hostname).isEmpty()));
    }

    private List<String> problems() {
        return server.operator().get("/v1/problems").json().path("items").findValuesAsText("code");
    }

    @Test
    void theOrderSucceedsOnceTheNameIsDelegatedAndCoversEveryOrg(@TempDir Path directory) throws Exception {
        Shop shop = shop();
        assertThat(request("manage").json().path("detail").asText()).contains("no app domain");
        appDomain("apps.test");
        assertThat(request("manage").json().path("detail").asText()).contains("development server");
        assertThat(request("renew").code()).isEqualTo("not_found");
        try (Pebble pebble = new Pebble(directory, Pebble.freePort());
                FakeEdge edge = new FakeEdge(server, "edge", true, Duration.ZERO)) {
            ObjectNode config = Json.object();
            config.putObject("edge").put("app_domain", "apps.test");
            config.putObject("acme")
                    .put("directory", pebble.directoryUrl())
                    .put("dns_server", pebble.dnsServer())
                    .put("trusted_ca", pebble.trustedCa());
            configure(server, config);

            JsonNode record = request("manage").resource().at("/dns/records/0");
            assertThat(record.path("name").asText()).isEqualTo("_acme-challenge.apps.test");
            assertThat(record.path("value").asText()).isEqualTo("ns.apps.test");
            awaitWildcard("/reason_code", "validation_failed");
            awaitWildcard("/dns/status", "missing");
            assertThat(problems()).contains("certificate_failed");

            edge.delegateFrom(pebble);
            // The next DNS check is due, and the backoff of a minute has not ended.
            server.advance(Duration.ofSeconds(16));
            X509Certificate first = awaitServed(edge, "*.apps.test", null);
            awaitWildcard("/dns/status", "ok");
            assertThat(problems()).doesNotContain("certificate_failed", "certificate_delegation_missing");

            Shop other = shop.inAnotherOrg("other");
            other.deployed("one", Shop.MANIFEST.substring(0, Shop.MANIFEST.indexOf("[[routes]]")));
            route(shop, "a.apps.test", "/");
            route(other, "b.apps.test", "/");
            route(shop, "deep.a.apps.test", "/");
            assertThat(awaitShown(shop, "a.apps.test", "/covered_by", "*.apps.test")
                            .path("fingerprint")
                            .asText())
                    .isEqualTo(CertificateAuthority.fingerprint(first));
            awaitShown(other, "b.apps.test", "/state", "valid");
            awaitShown(shop, "deep.a.apps.test", "/reason_code", "validation_failed");
            assertThat(post(shop, "a.apps.test", "renew").code()).isEqualTo("invalid_state");

            assertThat(request("renew").receiptStatus()).isEqualTo("applied");
            X509Certificate second = awaitServed(edge, "*.apps.test", first);
            awaitShown(other, "b.apps.test", "/fingerprint", CertificateAuthority.fingerprint(second));

            server.operator().delete(PATH);
            awaitNoEntry(edge, "*.apps.test");
            assertThat(edge.certificates().orElseThrow().zones()).isEmpty();
            request("manage");
            assertThat(awaitServed(edge, "*.apps.test", null)).isEqualTo(second);
        }
    }

    @Test
    void anUploadReplacesManagedCertificatesUntilShortlyBeforeItExpires() {
        Shop shop = shop();
        appDomain("apps.internal");
        TestCertificate ca = TestCertificate.ca("own", null);
        TestCertificate wildcard = ca.issue("*.apps.internal");
        try (FakeEdge edge = new FakeEdge(server, "edge", true, Duration.ZERO);
                FakeEdge old = new FakeEdge(server, "old", true, false, Duration.ZERO)) {
            route(shop, "a.apps.internal", "/");
            X509Certificate own = awaitServed(old, "a.apps.internal", null);

            assertThat(server.operator()
                            .put(PATH, body(ca.issue("a.apps.internal")))
                            .code())
                    .isEqualTo("invalid_argument");
            assertThat(server.operator().get(PATH).json().path("certificate").isMissingNode())
                    .isTrue();
            assertThat(server.operator().put(PATH, body(wildcard)).receiptStatus())
                    .isEqualTo("applied");
            assertThat(server.operator().put(PATH, body(wildcard)).receiptStatus())
                    .isNotEqualTo("applied");
            assertThat(awaitServed(edge, "*.apps.internal", null)).isEqualTo(wildcard.certificate());
            awaitNoEntry(edge, "a.apps.internal");
            assertThat(edge.certificates().orElseThrow().zones()).isEmpty();
            assertThat(awaitServed(old, "a.apps.internal", own)).isEqualTo(wildcard.certificate());

            route(shop, "b.apps.internal", "/");
            assertThat(awaitServed(old, "b.apps.internal", null)).isEqualTo(wildcard.certificate());
            TestCertificate uploaded = ca.issue("b.apps.internal");
            shop.client().put(shop.env() + "/certificates/b.apps.internal", body(uploaded));
            assertThat(awaitServed(edge, "b.apps.internal", null)).isEqualTo(uploaded.certificate());
            post(shop, "b.apps.internal", "manage");
            awaitNoEntry(edge, "b.apps.internal");

            appDomain("new.internal");
            assertThat(request("manage").json().path("detail").asText()).contains("earlier app domain");
            awaitShown(shop, "a.apps.internal", "/covered_by", "*.apps.internal");

            server.advance(Duration.between(
                            server.now(), wildcard.certificate().getNotAfter().toInstant())
                    .minusHours(1));
            assertThat(awaitShown(shop, "a.apps.internal", "/source", "cluster_ca")
                            .has("covered_by"))
                    .isFalse();
            assertThat(problems()).contains("certificate_expiring");
        }
    }
}
