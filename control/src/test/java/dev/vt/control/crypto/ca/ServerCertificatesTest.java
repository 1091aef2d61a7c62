package dev.vt.control.crypto.ca;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.vt.testkit.TestClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a running server renews its 30-day certificates after two thirds of their lifetime. */
class ServerCertificatesTest {
    private static final String CLUSTER = "cls_00000000000000000000000000";
    private static final String SELF = "srv_0000000000000000000000000a";
    private static final String PEER = "srv_0000000000000000000000000b";
    private static final List<String> HOSTS = List.of("127.0.0.1");

    @TempDir
    private Path directory;

    /** Starts in the past, so that renewed certificates are already valid by the real clock, which TLS uses. */
    private final TestClock clock = new TestClock(Clock.systemUTC().instant().minus(Duration.ofDays(21)));

    private final CertificateAuthority authority = CertificateAuthority.create(() -> Duration.ofDays(30), clock);
    private AuthoritySet current = AuthoritySet.of(authority);
    private final ServerTls tls = ServerTls.issue(authority, List.of(new InetSocketAddress("127.0.0.1", 0)), List.of());
    private final RaftTls raft = new RaftTls();

    private ServerCertificates certificates() {
        return new ServerCertificates(
                () -> current, tls, new ServerCertificates.Member(directory, SELF, CLUSTER, HOSTS, raft), clock);
    }

    private X509Certificate identity() {
        return ServerIdentity.load(directory).orElseThrow().certificate();
    }

    @Test
    void certificatesAreRenewedAtTwoThirdsOfTheirLifetime() {
        ServerCertificates certificates = certificates();
        certificates.renew();
        X509Certificate first = identity();
        X509Certificate api = tls.certificate();
        assertThat(Duration.between(clock.instant(), first.getNotAfter().toInstant())
                        .toDays())
                .isBetween(29L, 30L);

        clock.advance(Duration.ofDays(19));
        certificates.renew();
        assertThat(identity()).isEqualTo(first);
        assertThat(tls.certificate()).isEqualTo(api);

        clock.advance(Duration.ofDays(1));
        certificates.renew();
        assertThat(identity().getPublicKey()).as("a new key").isNotEqualTo(first.getPublicKey());
        assertThat(MemberIdentity.of(identity())).isEqualTo(MemberIdentity.of(first));
        assertThat(tls.certificate().getPublicKey()).isNotEqualTo(api.getPublicKey());
        X509Certificate second = identity();
        certificates.renew();
        assertThat(identity()).as("once").isEqualTo(second);
    }

    @Test
    void theOldAndTheNewAreAcceptedMeanwhile() {
        ServerCertificates certificates = certificates();
        certificates.renew();
        X509Certificate[] old = {identity(), authority.certificate()};
        clock.advance(Duration.ofDays(20));
        certificates.renew();
        X509Certificate[] renewed = {identity(), authority.certificate()};
        RaftTls peer = new RaftTls();
        peer.install(authority.newServer(PEER, CLUSTER, HOSTS));

        for (X509Certificate[] chain : List.of(old, renewed)) {
            assertThatCode(() -> peer.trust().checkClientTrusted(chain, "EC")).doesNotThrowAnyException();
            assertThatCode(() -> peer.trust().checkServerTrusted(chain, "UNKNOWN"))
                    .doesNotThrowAnyException();
        }
        String alias = raft.keys().getServerAliases("EC", null)[0];
        assertThat(raft.keys().getCertificateChain(alias)).isEqualTo(renewed);
    }

    @Test
    void anOpenListenerShowsTheNewOneAtTheNextHandshake() throws IOException, ExecutionException, InterruptedException {
        ServerCertificates certificates = certificates();
        try (SSLServerSocket listener = (SSLServerSocket)
                tls.https().getServerSocketFactory().createServerSocket(0, 4, InetAddress.getLoopbackAddress())) {
            assertThat(presented(listener)).isEqualTo(tls.certificate());
            X509Certificate before = tls.certificate();
            clock.advance(Duration.ofDays(20));
            certificates.renew();
            assertThat(presented(listener)).isEqualTo(tls.certificate()).isNotEqualTo(before);
        }
    }

    private X509Certificate presented(SSLServerSocket listener)
            throws IOException, ExecutionException, InterruptedException {
        FutureTask<Void> accept = new FutureTask<>(() -> {
            try (Socket accepted = listener.accept()) {
                ((SSLSocket) accepted).startHandshake();
            }
            return null;
        });
        Thread.ofVirtual().start(accept);
        // Use a new context each time, so that no session is resumed.
        SSLContext client = tls.towardsServers();
        try (SSLSocket socket = (SSLSocket)
                client.getSocketFactory().createSocket(listener.getInetAddress(), listener.getLocalPort())) {
            socket.startHandshake();
            X509Certificate presented = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            accept.get();
            return presented;
        }
    }

    /** Checks the trusted CAs and the accepted certificates at each step of a rotation. */
    @Test
    void theCaRotatesWithoutAServerRestart() {
        ServerCertificates certificates = certificates();
        certificates.renew();
        ServerIdentity old = ServerIdentity.load(directory).orElseThrow();
        CertificateAuthority next = CertificateAuthority.create(() -> Duration.ofDays(30), clock);
        ServerIdentity peerOfOld = authority.newServer(PEER, CLUSTER, HOSTS);
        ServerIdentity peerOfNext = next.newServer(PEER, CLUSTER, HOSTS);
        assertThat(isTrusted(peerOfOld)).isTrue();
        assertThat(isTrusted(peerOfNext)).isFalse();

        current = new AuthoritySet(authority, List.of(authority.certificate(), next.certificate()));
        certificates.renew();
        assertThat(identity()).as("the old one issues").isEqualTo(old.certificate());
        assertThat(isTrusted(peerOfOld)).isTrue();
        assertThat(isTrusted(peerOfNext)).isTrue();

        current = new AuthoritySet(next, List.of(next.certificate(), authority.certificate()));
        certificates.renew();
        assertThat(next.signed(identity())).isTrue();
        assertThat(next.signed(tls.certificate())).isTrue();
        assertThat(isTrusted(peerOfOld)).as("a peer that has not renewed yet").isTrue();

        X509Certificate renewed = identity();
        current = AuthoritySet.of(next);
        certificates.renew();
        assertThat(identity()).isEqualTo(renewed);
        assertThat(isTrusted(peerOfOld)).isFalse();
        assertThat(isTrusted(peerOfNext)).isTrue();
        assertThat(ServerIdentity.load(directory).orElseThrow().authorities()).containsExactly(next.certificate());
    }

    private boolean isTrusted(ServerIdentity peer) {
        try {
            raft.trust().checkClientTrusted(new X509Certificate[] {peer.certificate(), peer.authority()}, "EC");
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }
}
