package dev.vt.identity;

import dev.vt.kernel.IoErrors;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Locale;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the cluster CA that a joining machine was given: a certificate file or a fingerprint. For a fingerprint, the
 * CA certificate is fetched from the server and checked before the token is sent.
 */
public final class BootstrapCa {
    private static final String FINGERPRINT = "sha256:";
    private static final int TIMEOUT_MILLIS = 10_000;

    private BootstrapCa() {}

    /**
     * @param given a file name, or {@code sha256:} and 64 hexadecimal digits
     * @return a file with the CA certificate
     * @throws IOException if the server is unreachable or presents a different CA
     */
    public static Path file(String given, ServerAddress server) throws IOException {
        if (!given.startsWith(FINGERPRINT)) {
            return requireCertificates(Path.of(given));
        }
        String wanted = given.substring(FINGERPRINT.length()).toLowerCase(Locale.ROOT);
        Path file = Files.createTempFile("vt-ca-", ".pem");
        file.toFile().deleteOnExit();
        Files.writeString(file, MemberFiles.text("CERTIFICATE", fetch(server, wanted)), StandardCharsets.US_ASCII);
        return file;
    }

    private static Path requireCertificates(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            if (CertificateFactory.getInstance("X.509").generateCertificates(in).isEmpty()) {
                throw new CertificateException("the file is empty");
            }
            return file;
        } catch (CertificateException e) {
            throw new IOException(
                    file + " is not a PEM certificate; use the cluster's ca.pem or its sha256: fingerprint", e);
        }
    }

    /**
     * Repeats a handshake that breaks off. On a slow machine, the first one loads TLS for longer than the ten seconds
     * that the server waits.
     */
    private static byte[] fetch(ServerAddress server, String fingerprint) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (Socket plain = new Socket()) {
                plain.connect(new InetSocketAddress(server.host(), server.port()), TIMEOUT_MILLIS);
                plain.setSoTimeout(TIMEOUT_MILLIS);
                try {
                    return handshake(plain, server, fingerprint);
                } catch (IOException e) {
                    if (e.getCause() instanceof CertificateException) {
                        throw e;
                    }
                    if (attempt == Enrollment.MAX_ATTEMPTS) {
                        throw new IOException(
                                "the TLS handshake with " + server + " failed " + attempt + " times: "
                                        + IoErrors.describe(e) + "; check that this is the server's gRPC address",
                                e);
                    }
                }
            }
        }
    }

    private static byte[] handshake(Socket plain, ServerAddress server, String fingerprint) throws IOException {
        Pinned pinned = new Pinned(fingerprint);
        try {
            SSLContext tls = SSLContext.getInstance("TLSv1.3");
            tls.init(null, new TrustManager[] {pinned}, null);
            try (SSLSocket socket =
                    (SSLSocket) tls.getSocketFactory().createSocket(plain, server.host(), server.port(), true)) {
                socket.startHandshake();
            }
            X509Certificate found = pinned.found;
            if (found == null) {
                throw new IOException(server + " presented no certificate");
            }
            return found.getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read the CA certificate that " + server + " presented", e);
        }
    }

    /**
     * A trust manager that finds the certificate with the fingerprint. The server's own certificate is verified against
     * it later, when the token is sent.
     */
    private static final class Pinned extends X509ExtendedTrustManager {
        private final String fingerprint;
        private volatile @Nullable X509Certificate found;

        Pinned(String fingerprint) {
            this.fingerprint = fingerprint;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            try {
                MessageDigest digest = MessageDigest.getInstance("SHA-256");
                for (X509Certificate certificate : chain) {
                    if (HexFormat.of()
                            .formatHex(digest.digest(certificate.getEncoded()))
                            .equals(fingerprint)) {
                        found = certificate;
                        return;
                    }
                }
            } catch (GeneralSecurityException e) {
                throw new CertificateException("cannot read the server's certificate chain", e);
            }
            throw new CertificateException("the server belongs to another cluster: its CA has a different fingerprint");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw new CertificateException("client certificates are not accepted");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
