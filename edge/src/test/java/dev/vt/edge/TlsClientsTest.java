package dev.vt.edge;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.vt.edge.relay.TestPorts;
import dev.vt.edge.table.Tables;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Connects clients of six TLS stacks through the edge to an nginx that terminates TLS and reads the client address from
 * the PROXY v2 header. Each must reach the server that it names. Needs nginx, openssl, curl, gnutls-cli, node and
 * chromium.
 */
@Tag("slow")
class TlsClientsTest extends EdgeProcesses {
    @BeforeEach
    void startNginx() throws Exception {
        int backend = TestPorts.reserve();
        StringBuilder servers = new StringBuilder();
        for (String name : List.of("a.example", "b.example")) {
            run(
                    "openssl",
                    "req",
                    "-x509",
                    "-newkey",
                    "ec",
                    "-pkeyopt",
                    "ec_paramgen_curve:P-256",
                    "-nodes",
                    "-days",
                    "1",
                    "-subj",
                    "/CN=" + name,
                    "-addext",
                    "subjectAltName=DNS:" + name,
                    "-keyout",
                    name + ".key",
                    "-out",
                    name + ".pem");
            servers.append("""
                      server {
                        listen [::1]:%d ssl proxy_protocol;
                        server_name %s;
                        ssl_certificate %s;
                        ssl_certificate_key %s;
                        default_type text/plain;
                        location / { return 200 "this is %s, you are $proxy_protocol_addr"; }
                      }
                    """.formatted(
                            backend, name, directory.resolve(name + ".pem"), directory.resolve(name + ".key"), name));
        }
        Files.writeString(directory.resolve("nginx.conf"), """
                pid nginx.pid;
                error_log stderr notice;
                daemon off;
                master_process off;
                events { worker_connections 64; }
                http {
                  access_log off;
                  client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                %s}
                """.formatted(servers));
        processes.add(new ProcessBuilder("nginx", "-p", directory.toString(), "-c", "nginx.conf", "-g", "user root;")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("nginx.log").toFile())
                .start());
        control.send(Tables.revision(3)
                .route("rt_a", "tls_passthrough", "a.example", port, "v2", List.of(), false, "round_robin", backend)
                .route("rt_b", "tls_passthrough", "b.example", port, "v2", List.of(), false, "round_robin", backend)
                .build());
        startEdge("one");
        awaitReady("one");
        await(() -> Files.readString(directory.resolve("nginx.log")).contains("event method"));
    }

    /** All clients share one edge and one nginx, because starting those takes longer than the requests. */
    @Test
    void clientsOfEveryStackReachTheServerTheyName() throws Exception {
        SoftAssertions all = new SoftAssertions();
        for (String name : List.of("a.example", "b.example")) {
            String wanted = "this is " + name + ", you are ::1";
            all.assertThat(run(curl(name))).as("curl").contains(wanted);
            all.assertThat(
                            run(
                                    request(
                                            name,
                                            "openssl s_client -quiet -verify_return_error -CAfile %1$s.pem -connect [::1]:%2$d -servername %1$s")))
                    .as("openssl")
                    .contains(wanted);
            all.assertThat(
                            run(
                                    request(
                                            name,
                                            "gnutls-cli --x509cafile %1$s.pem --sni-hostname %1$s --verify-hostname %1$s --port %2$d ::1")))
                    .as("gnutls")
                    .contains(wanted);
            all.assertThat(run(node(name))).as("node").contains(wanted);
            all.assertThat(run(chromium(name))).as("chromium").contains(wanted);
            all.assertThat(java(name)).as("java").contains(wanted);
        }
        all.assertAll();
    }

    private String[] curl(String name) {
        return new String[] {
            "curl",
            "-sS",
            "--fail",
            "--max-time",
            "20",
            "--cacert",
            name + ".pem",
            "--resolve",
            name + ":" + port + ":[::1]",
            "https://" + name + ":" + port + "/"
        };
    }

    private String[] node(String name) {
        return new String[] {"node", "-e", """
                require('https').get(
                  {host: '::1', port: %d, servername: '%2$s', headers: {host: '%2$s'}, ca: require('fs').readFileSync('%2$s.pem')},
                  answer => answer.pipe(process.stdout));
                """.formatted(port, name)};
    }

    /** Its hello has GREASE, encrypted_client_hello and a post-quantum key share: it does not fit into one segment. */
    private String[] chromium(String name) {
        return new String[] {
            "timeout",
            "90",
            "chromium",
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--user-data-dir=" + directory.resolve("profile"),
            "--ignore-certificate-errors",
            "--host-resolver-rules=MAP " + name + " [::1]",
            "--dump-dom",
            "https://" + name + ":" + port + "/"
        };
    }

    private String java(String name) throws Exception {
        SSLContext context = trusting(directory.resolve(name + ".pem"));
        // A JVM's first hello loads the TLS stack, which on a busy machine takes longer than the edge waits for it.
        SSLEngine warmUp = context.createSSLEngine(name, port);
        warmUp.setUseClientMode(true);
        warmUp.wrap(
                ByteBuffer.allocate(0), ByteBuffer.allocate(warmUp.getSession().getPacketBufferSize()));
        try (Socket plain = new Socket(LOOPBACK, port);
                SSLSocket client = (SSLSocket) context.getSocketFactory().createSocket(plain, name, port, true)) {
            client.setSoTimeout(20_000);
            client.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: " + name + "\r\nConnection: close\r\n\r\n").getBytes(US_ASCII));
            return new String(client.getInputStream().readAllBytes(), US_ASCII);
        }
    }

    /**
     * Returns a request for a program that sends its standard input and waits for the server to close, which some
     * report as an error.
     */
    private String[] request(String name, String program) {
        return new String[] {
            "sh",
            "-c",
            "printf 'GET / HTTP/1.1\\r\\nHost: " + name + "\\r\\nConnection: close\\r\\n\\r\\n' | timeout 20 "
                    + program.formatted(name, port) + " 2>&1; true"
        };
    }

    private static SSLContext trusting(Path certificate) throws Exception {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = Files.newInputStream(certificate)) {
            store.setCertificateEntry(
                    "one", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
