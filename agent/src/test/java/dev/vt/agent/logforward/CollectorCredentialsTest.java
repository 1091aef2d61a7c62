package dev.vt.agent.logforward;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.LogDestination;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CollectorCredentialsTest {
    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    Path directory;

    private static byte[] pem(String type, byte[] der) {
        return ("-----BEGIN " + type + "-----\n"
                        + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der) + "\n-----END " + type
                        + "-----\n")
                .getBytes(UTF_8);
    }

    /** Returns one self-signed certificate for both ends. */
    private Map<String, byte[]> certificate() throws Exception {
        Path store = directory.resolve("store");
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/keytool").toString(),
                        "-genkeypair",
                        "-alias",
                        "it",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=collector",
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        store.toString(),
                        "-storepass",
                        new String(PASSWORD))
                .inheritIO()
                .start();
        assertThat(keytool.waitFor()).isZero();
        KeyStore made = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            made.load(in, PASSWORD);
        }
        byte[] certificate = pem("CERTIFICATE", made.getCertificate("it").getEncoded());
        byte[] key = pem("PRIVATE KEY", made.getKey("it", PASSWORD).getEncoded());
        return Map.of(
                "SIEM_EU_CA_PEM",
                certificate,
                "SIEM_EU_CLIENT_PEM",
                (new String(key, UTF_8) + new String(certificate, UTF_8)).getBytes(UTF_8));
    }

    /** Mutual TLS (RFC 5425): each end presents a certificate and rejects untrusted ones. */
    @Test
    void syslogGoesOverTlsWithACertificateForEachEnd() throws Exception {
        Map<String, byte[]> values = certificate();
        CollectorCredentials access = new CollectorCredentials("siem-eu", values);
        ObjectNode record = Json.object()
                .put("ts", "2026-01-02T03:04:05Z")
                .put("stream", "stdout")
                .put("line", "hello");
        try (SSLServerSocket server = (SSLServerSocket)
                access.tls().getServerSocketFactory().createServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            server.setNeedClientAuth(true);
            LogDestination to = LogDestination.parse("siem-eu=syslog+tls://127.0.0.1:" + server.getLocalPort());
            CompletableFuture<String> received = CompletableFuture.supplyAsync(() -> {
                try (SSLSocket socket = (SSLSocket) server.accept()) {
                    return new String(socket.getInputStream().readAllBytes(), UTF_8);
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
            try (LogExporter outlet = outlet(to, access)) {
                outlet.send(List.of(record));
                outlet.check();
            }
            assertThat(received.join()).endsWith(" hello");

            CompletableFuture<Void> refused = CompletableFuture.runAsync(() -> {
                try (SSLSocket socket = (SSLSocket) server.accept()) {
                    socket.startHandshake();
                } catch (IOException expected) {
                    // The client aborts the handshake.
                    return;
                }
            });
            assertThatThrownBy(() -> outlet(to, new CollectorCredentials("siem-eu", Map.of())))
                    .as("an untrusted CA")
                    .isInstanceOf(IOException.class);
            refused.join();
        }
    }

    private static LogExporter outlet(LogDestination to, CollectorCredentials access) throws IOException {
        return new TcpExporter(to, access, SyslogMessages::of, Duration.ZERO, Duration.ofSeconds(30));
    }

    @Test
    void anInvalidHeaderIsRefusedWithoutQuotingIt() throws IOException {
        assertThat(new CollectorCredentials(
                                "a", Map.of("A_HEADERS", "X-Scope: 1\n\nAuthorization:Bearer a b\n".getBytes(UTF_8)))
                        .headers())
                .isEqualTo(Map.of("X-Scope", "1", "Authorization", "Bearer a b"));
        for (String wrong : List.of("hunter2", "Authorization: hun\u0001ter2", "A B: hunter2")) {
            CollectorCredentials access = new CollectorCredentials("a", Map.of("A_HEADERS", wrong.getBytes(UTF_8)));
            assertThatThrownBy(access::headers).isInstanceOf(IOException.class).hasMessageNotContaining("ter2");
        }
    }
}
