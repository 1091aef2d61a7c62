package dev.vt.control.sites.remote;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;

class PageClientTest {
    private static final Duration PATIENT = Duration.ofSeconds(30);

    @FunctionalInterface
    private interface Answer {
        void write(OutputStream out) throws IOException;
    }

    private final List<String> request = new CopyOnWriteArrayList<>();

    private PageResponse get(String url, Duration timeout, Answer answer) throws IOException {
        return get(ServerSocketFactory.getDefault(), url, timeout, answer);
    }

    private PageResponse get(ServerSocketFactory sockets, String url, Duration timeout, Answer answer)
            throws IOException {
        try (ServerSocket listener = sockets.createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> serve(listener, answer));
            return new PageClient(listener.getLocalPort(), listener.getLocalPort())
                    .get(InetAddress.getLoopbackAddress().getHostAddress(), URI.create(url), timeout);
        }
    }

    private void serve(ServerSocket listener, Answer answer) {
        try (Socket socket = listener.accept()) {
            new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .forEach(request::add);
            answer.write(socket.getOutputStream());
        } catch (IOException | UncheckedIOException e) {
            request.add("the client hung up");
        }
    }

    private static Answer endless(Duration pause) {
        return out -> {
            out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(ISO_8859_1));
            while (true) {
                out.write('x');
                LockSupport.parkNanos(pause.toNanos());
            }
        };
    }

    @Test
    void theUrlSelectsNeitherTheAddressNorThePort() throws IOException {
        PageResponse response = get(
                "http://shop.test:1/a?b",
                PATIENT,
                out -> out.write("HTTP/1.1 302 Found\r\nlocation: /en/\r\n\r\nLocation: body".getBytes(ISO_8859_1)));
        assertThat(response).isEqualTo(new PageResponse(302, "/en/", "Location: body"));
        assertThat(request).startsWith("GET /a?b HTTP/1.0", "Host: shop.test:1");
    }

    @Test
    void sizeAndTimeAreBounded() throws IOException {
        assertThat(get("http://shop.test", PATIENT, endless(Duration.ZERO)).body())
                .hasSizeLessThan(32 * 1024);
        assertThatThrownBy(() -> get("http://shop.test", Duration.ofSeconds(1), endless(Duration.ofMillis(50))))
                .hasMessage("no response within 1 s");
    }

    private static ServerSocketFactory selfSigned(String hostname, Instant expiry) throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        X500Name name = new X500Name("CN=" + hostname);
        Certificate certificate = new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                name,
                                BigInteger.ONE,
                                Date.from(Instant.EPOCH),
                                Date.from(expiry),
                                name,
                                pair.getPublic())
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate())));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("key", pair.getPrivate(), "test".toCharArray(), new Certificate[] {certificate});
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, "test".toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context.getServerSocketFactory();
    }

    @Test
    void aCertificateMayHaveAnyIssuerButMustBeCurrentAndForTheSite() throws Exception {
        Answer page = out -> out.write("HTTP/1.1 200 OK\r\n\r\n<html>".getBytes(ISO_8859_1));
        Instant future = Instant.parse("2200-01-01T00:00:00Z");
        assertThat(get(selfSigned("shop.test", future), "https://shop.test", PATIENT, page)
                        .body())
                .isEqualTo("<html>");
        assertThatThrownBy(() -> get(selfSigned("blog.test", future), "https://shop.test", PATIENT, page))
                .hasMessageContainingAll("TLS failed", "shop.test");
        assertThatThrownBy(() -> get(
                        selfSigned("shop.test", Instant.parse("2020-01-01T00:00:00Z")),
                        "https://shop.test",
                        PATIENT,
                        page))
                .hasMessageContaining("the certificate expired at 2020-01-01");
    }

    @Test
    void anotherProtocolIsNotQuoted() {
        assertThatThrownBy(() ->
                        get("http://shop.test", PATIENT, out -> out.write("SSH-2.0\r\n\r\n".getBytes(ISO_8859_1))))
                .hasMessage("the response is not HTTP");
    }
}
