package dev.vt.eventlog.raft.peer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates client and server sockets: mutual TLS 1.3, or plain sockets for loopback. Thread-safe. */
final class PeerSockets {
    private static final String[] PROTOCOLS = {"TLSv1.3"};

    private record Tls(SSLContext context, X509ExtendedTrustManager trust) {}

    private final @Nullable Tls tls;

    private PeerSockets(@Nullable Tls tls) {
        this.tls = tls;
    }

    static PeerSockets plain() {
        return new PeerSockets(null);
    }

    /** @param trust decides who is a peer, on either side */
    static PeerSockets tls(KeyManager keys, X509ExtendedTrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[] {keys}, new TrustManager[] {trust}, null);
            return new PeerSockets(new Tls(context, trust));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS 1.3 is not available", e);
        }
    }

    ServerSocket listen(InetSocketAddress address) throws IOException {
        ServerSocket socket = tls == null
                ? new ServerSocket()
                : tls.context().getServerSocketFactory().createServerSocket();
        try {
            if (socket instanceof SSLServerSocket secure) {
                secure.setNeedClientAuth(true);
                secure.setEnabledProtocols(PROTOCOLS);
            }
            socket.setReuseAddress(true);
            socket.bind(address);
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** Authenticates an accepted connection. Must be called before anything is read. */
    void admit(Socket accepted) throws IOException {
        if (tls == null || !(accepted instanceof SSLSocket secure)) {
            return;
        }
        secure.startHandshake();
        // A resumed session skips certificate validation, but the peer may have been removed since.
        X509Certificate[] chain = Arrays.stream(secure.getSession().getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toArray(X509Certificate[]::new);
        try {
            // Do not pass the socket: it has no handshake session once the handshake is complete.
            tls.trust().checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
        } catch (CertificateException e) {
            throw new SSLPeerUnverifiedException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * @param plain an unconnected socket; closing it aborts the attempt, or later the connection
     * @param readTimeout the read timeout
     */
    Socket connect(Socket plain, String host, int port, Duration within, Duration readTimeout) throws IOException {
        try {
            plain.connect(new InetSocketAddress(host, port), (int) within.toMillis());
            plain.setSoTimeout((int) readTimeout.toMillis());
            if (tls == null) {
                return plain;
            }
            SSLSocket secure = (SSLSocket) tls.context().getSocketFactory().createSocket(plain, host, port, true);
            secure.setEnabledProtocols(PROTOCOLS);
            secure.startHandshake();
            return secure;
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }
}
