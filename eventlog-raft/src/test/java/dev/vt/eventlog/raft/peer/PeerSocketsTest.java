package dev.vt.eventlog.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the trust manager is consulted for every connection, including resumed TLS sessions. */
class PeerSocketsTest {
    private static final char[] PASSWORD = "changeit".toCharArray();
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path home;

    private volatile boolean removed;

    @Test
    void aRemovedServerCannotResumeItsTlsSession() throws Exception {
        PeerSockets sockets = PeerSockets.tls(keys(), new Trust());
        try (ServerSocket listening = sockets.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            assertThat(admitted(sockets, listening).get()).isEqualTo(1);
            removed = true;
            assertThatThrownBy(() -> admitted(sockets, listening).get())
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .isInstanceOfAny(SSLPeerUnverifiedException.class, SSLHandshakeException.class);
        }
    }

    /** Returns the first byte that the client sends after it was admitted. */
    private static CompletableFuture<Integer> admitted(PeerSockets sockets, ServerSocket listening) throws Exception {
        CompletableFuture<Integer> first = new CompletableFuture<>();
        Thread accepting = Thread.ofVirtual().start(() -> {
            try (Socket accepted = listening.accept()) {
                sockets.admit(accepted);
                int read = accepted.getInputStream().read();
                accepted.getOutputStream().write(read);
                first.complete(read);
            } catch (IOException | RuntimeException e) {
                first.completeExceptionally(e);
            }
        });
        try (Socket caller = sockets.connect(new Socket(), "127.0.0.1", listening.getLocalPort(), LIMIT, LIMIT)) {
            caller.getOutputStream().write(1);
            // The session can be resumed only after something was read.
            caller.getInputStream().read();
        } catch (IOException refused) {
            // The accepting side reports the reason.
        }
        accepting.join();
        return first;
    }

    private X509ExtendedKeyManager keys() throws Exception {
        Path store = home.resolve("keys.p12");
        Process made = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-alias",
                        "server",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=srv_1",
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        store.toString(),
                        "-storepass",
                        new String(PASSWORD))
                .inheritIO()
                .start();
        assertThat(made.waitFor()).isZero();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, PASSWORD);
        }
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(keys, PASSWORD);
        return (X509ExtendedKeyManager) factory.getKeyManagers()[0];
    }

    private final class Trust extends X509ExtendedTrustManager {
        private void check() throws CertificateException {
            if (removed) {
                throw new CertificateException("removed");
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check();
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            if (((SSLSocket) socket).getHandshakeSession() == null) {
                throw new CertificateException("as Java's own: only during a handshake");
            }
            check();
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check();
        }

        /** Outgoing connections to a removed server are still allowed. */
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
