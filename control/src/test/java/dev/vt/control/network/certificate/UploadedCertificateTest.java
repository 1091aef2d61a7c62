package dev.vt.control.network.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.io.StringWriter;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.junit.jupiter.api.Test;

class UploadedCertificateTest {
    private static final TestCertificate ROOT = TestCertificate.ca("root", null);
    private static final TestCertificate MIDDLE = TestCertificate.ca("middle", ROOT);
    private static final TestCertificate LEAF = MIDDLE.issue("other.test", "*.Shop.test");

    private static List<X509Certificate> chain(String certificates, String key) {
        return UploadedCertificate.check("www.shop.test", certificates, key, Instant.now())
                .chain();
    }

    private static void refused(String certificates, String key, String cause) {
        assertThatThrownBy(() -> chain(certificates, key))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e -> assertThat(e.problem().detail()).contains(cause));
    }

    private static KeyPair rsa(int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    /** PKCS #1 or SEC 1, as older tools write keys. */
    private static String traditional(PrivateKey key) throws IOException {
        StringWriter out = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(out)) {
            writer.writeObject(key);
        }
        return out.toString();
    }

    @Test
    void theChainIsPutInOrder() {
        assertThat(chain(ROOT.pem() + LEAF.pem() + MIDDLE.pem() + LEAF.pem(), LEAF.keyPem()))
                .containsExactly(LEAF.certificate(), MIDDLE.certificate(), ROOT.certificate());
    }

    @Test
    void pemIsReadAsEditorsAndToolsLeaveIt() {
        String both = LEAF.pem() + MIDDLE.pem() + LEAF.keyPem().replace("\r", "");
        for (String form : List.of(
                "\uFEFF" + both.replace("\n", "\r\n"),
                both.replace("\n", "\r"),
                both.replace("\n", "\\n"),
                both.replace("\n", " "),
                both.replace("-----\n-----", "----------"),
                both.indent(4),
                "Bag Attributes\n  friendlyName: shop\n" + both,
                "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n" + both)) {
            assertThat(chain(form, form)).containsExactly(LEAF.certificate(), MIDDLE.certificate());
        }
    }

    @Test
    void rsaKeysInPkcs1AreAcceptedFrom2048Bits() throws GeneralSecurityException, IOException {
        TestCertificate strong = MIDDLE.issue(rsa(2048), "www.shop.test");
        assertThat(chain(strong.pem(), traditional(strong.pair().getPrivate()))).containsExactly(strong.certificate());
        TestCertificate weak = MIDDLE.issue(rsa(1024), "www.shop.test");
        refused(weak.pem(), weak.keyPem(), "browsers do not accept");
        refused(LEAF.pem(), strong.keyPem(), "does not belong");
    }

    @Test
    void aWildcardCoversExactlyOneLabel() {
        assertThat(UploadedCertificate.covers("*.shop.test", "shop.test")).isFalse();
        assertThat(UploadedCertificate.covers("*.shop.test", "a.b.shop.test")).isFalse();
        TestCertificate apex = MIDDLE.issue("shop.test");
        refused(apex.pem(), apex.keyPem(), "not valid for www.shop.test, only for shop.test");
    }

    @Test
    void anUnusableCertificateIsRefusedWithItsCause() {
        TestCertificate nameless = MIDDLE.issue();
        refused(nameless.pem(), nameless.keyPem(), "no DNS name");
        refused(LEAF.pem(), MIDDLE.keyPem(), "does not belong");
        refused(LEAF.pem() + ROOT.pem(), LEAF.keyPem(), "\"CN=root\" is not part of the chain");
        refused(LEAF.keyPem(), LEAF.pem(), "no certificate was found, only a PRIVATE KEY block");
        refused(LEAF.pem(), LEAF.pem(), "no private key was found");
        refused(LEAF.pem() + MIDDLE.pem().substring(0, 100), LEAF.keyPem(), "incomplete");
        refused(LEAF.pem(), LEAF.keyPem().replace("PRIVATE", "ENCRYPTED PRIVATE"), "passphrase");
        refused(LEAF.pem(), "-----BEGIN PRIVATE KEY-----AAAA-----END PRIVATE KEY-----", "damaged");
        refused(LEAF.pem(), "-----BEGIN PRIVATE KEY-----\n-----END PRIVATE KEY-----", "damaged");
        assertThatThrownBy(() -> UploadedCertificate.check(
                        "www.shop.test",
                        LEAF.pem(),
                        LEAF.keyPem(),
                        Instant.now().plus(Duration.ofDays(90))))
                .hasMessageContaining("expired");
        assertThatThrownBy(() -> UploadedCertificate.check("www.shop.test", LEAF.pem(), LEAF.keyPem(), Instant.EPOCH))
                .hasMessageContaining("not valid before");
    }
}
