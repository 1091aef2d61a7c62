package dev.vt.control.network.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** On a server without reconcilers, so that every request finds a route that has no certificate yet. */
class CertificateHandlersTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static final TestCertificate OWN = TestCertificate.ca("own", null).issue("*.shop.test");

    private static Shop shopWith(String hostname) {
        Shop shop = Shop.on(server);
        shop.deployed("one", Shop.MANIFEST.substring(0, Shop.MANIFEST.indexOf("[[routes]]")));
        CertificatesTest.route(shop, hostname, "/");
        return shop;
    }

    private static TestReply upload(Shop shop, String hostname) {
        return shop.client()
                .put(
                        shop.env() + "/certificates/" + hostname,
                        Json.object().put("certificate", OWN.pem()).put("private_key", OWN.keyPem()));
    }

    @Test
    void anUploadRightAfterTheRouteCreatesTheCertificate() {
        Shop shop = shopWith("www.shop.test");
        JsonNode shown = upload(shop, "WWW.shop.test").resource();
        assertThat(shown.path("state").asText()).isEqualTo("valid");
        assertThat(shown.path("fingerprint").asText()).isEqualTo(CertificateAuthority.fingerprint(OWN.certificate()));
    }

    @Test
    void anotherEnvironmentCannotUploadForTheHostname() {
        assertThat(upload(shopWith("api.shop.test").another("other"), "api.shop.test")
                        .code())
                .isEqualTo("not_found");
    }

    @Test
    void anUploadIsKeptIfNoManagedCertificateCouldReplaceIt() {
        Shop shop = shopWith("kept.shop.test");
        upload(shop, "kept.shop.test");
        String path = shop.env() + "/certificates/kept.shop.test";
        assertThat(shop.client().send("POST", path + "/manage", null).code()).isEqualTo("invalid_state");
        assertThat(shop.client().get(path).json().path("managed").asBoolean(true))
                .isFalse();
    }
}
