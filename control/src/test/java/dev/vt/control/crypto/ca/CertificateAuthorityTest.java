package dev.vt.control.crypto.ca;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.testkit.TestClock;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateAuthorityTest {
    private static final String CLUSTER = "cls_00000000000000000000000001";
    private static final String NODE = "node_00000000000000000000000002";

    private final TestClock clock = new TestClock();
    private Duration life = Duration.ofDays(30);
    private final CertificateAuthority authority = CertificateAuthority.create(() -> life, clock);

    @Test
    void memberCertificateNamesItsIdAndKindAndLivesThirtyDays() throws GeneralSecurityException {
        KeyPair pair = TestRequests.keyPair("secp256r1");
        X509Certificate member = authority.signMember(TestRequests.request(pair), NODE, "node", CLUSTER);

        member.verify(authority.certificate().getPublicKey());
        assertThat(member.getPublicKey()).isEqualTo(pair.getPublic());
        assertThat(MemberIdentity.of(member)).contains(new MemberIdentity("node", NODE));
        assertThat(member.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(member.getSubjectAlternativeNames())
                .containsExactly(List.of(6, "vt://" + CLUSTER + "/node/" + NODE));
        assertThat(member.getNotAfter()).isEqualTo(Date.from(clock.instant().plus(Duration.ofDays(30))));
    }

    /** Python 3.13 verifies with this option of OpenSSL by default. */
    @Test
    void certificatesPassStrictVerification(@TempDir Path directory) throws Exception {
        CertificateAuthority current = CertificateAuthority.create(() -> life, Clock.systemUTC());
        Files.writeString(directory.resolve("ca.pem"), current.pem());
        List<X509Certificate> issued = List.of(
                current.serverIdentity(List.of("localhost"), List.of("::1"))
                        .chain()
                        .getFirst(),
                current.routeIdentity("app.example.test").chain().getFirst(),
                current.newServer("srv_1", CLUSTER, List.of("localhost")).certificate(),
                current.signMember(TestRequests.request(TestRequests.keyPair("secp256r1")), NODE, "node", CLUSTER));

        for (X509Certificate certificate : issued) {
            Files.writeString(directory.resolve("leaf.pem"), CertificateAuthority.pem(certificate));
            Process openssl = new ProcessBuilder("openssl", "verify", "-x509_strict", "-CAfile", "ca.pem", "leaf.pem")
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .start();
            assertThat(openssl.inputReader().lines()).containsExactly("leaf.pem: OK");
        }
    }

    @Test
    void theLifeIsAskedForEachTime() {
        byte[] request = TestRequests.request(TestRequests.keyPair("secp256r1"));
        life = Duration.ofDays(1);

        assertThat(authority.signMember(request, NODE, "node", CLUSTER).getNotAfter())
                .isEqualTo(Date.from(clock.instant().plus(Duration.ofDays(1))));
        assertThat(authority
                        .newServer("srv_1", CLUSTER, List.of("localhost"))
                        .certificate()
                        .getNotAfter())
                .isEqualTo(Date.from(clock.instant().plus(Duration.ofDays(1))));
        assertThat(authority
                        .serverIdentity(List.of("localhost"), List.of())
                        .chain()
                        .getFirst()
                        .getNotAfter())
                .isEqualTo(Date.from(clock.instant().plus(Duration.ofDays(1))));
    }

    @Test
    void aRequestNotSignedByItsOwnKeyIsRefused() {
        KeyPair pair = TestRequests.keyPair("secp256r1");
        byte[] forged =
                TestRequests.request(pair, TestRequests.keyPair("secp256r1").getPrivate());
        assertThatThrownBy(() -> authority.signMember(forged, NODE, "node", CLUSTER))
                .isInstanceOf(InvalidRequestException.class);
    }

    @Test
    void onlyP256IsSigned() throws GeneralSecurityException {
        byte[] other = TestRequests.request(TestRequests.keyPair("secp384r1"));
        assertThatThrownBy(() -> CertificateAuthority.requestedKey(other)).isInstanceOf(InvalidRequestException.class);
        assertThatThrownBy(() -> CertificateAuthority.requestedKey(KeyPairGenerator.getInstance("EC")
                        .generateKeyPair()
                        .getPublic()
                        .getEncoded()))
                .isInstanceOf(InvalidRequestException.class);
        assertThatThrownBy(() -> CertificateAuthority.requestedKey(new byte[] {0x30, 0x03, 0x02, 0x01}))
                .isInstanceOf(InvalidRequestException.class);
    }

    @Test
    void aRestoredCaSignsWithTheSameKey() throws GeneralSecurityException {
        CertificateAuthority again =
                CertificateAuthority.restore(authority.encodedKey(), authority.pem(), () -> life, clock);
        X509Certificate member =
                again.signMember(TestRequests.request(TestRequests.keyPair("secp256r1")), NODE, "node", CLUSTER);
        member.verify(authority.certificate().getPublicKey());
        assertThat(again.certificate()).isEqualTo(authority.certificate());
    }

    @Test
    void serverCertificateNamesLocalhostAndWhereItListens() throws GeneralSecurityException {
        CertificateAuthority.Identity identity =
                authority.serverIdentity(List.of("localhost"), List.of("127.0.0.1", "fd00:0:0:0:0:0:0:1"));
        assertThat(identity.chain().getFirst().getSubjectAlternativeNames())
                .containsExactlyInAnyOrder(
                        List.of(2, "localhost"), List.of(7, "127.0.0.1"), List.of(7, "fd00:0:0:0:0:0:0:1"));
        assertThat(ServerTls.issue(authority, List.of(new InetSocketAddress("::1", 0)), List.of())
                        .https())
                .isNotNull();
    }

    @Test
    void aForeignSubjectIsNoIdentity() {
        assertThat(MemberIdentity.of(authority.certificate())).isEmpty();
    }
}
