package dev.vt.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.api.proto.EnrollRequest;
import dev.vt.api.proto.EnrollResponse;
import dev.vt.api.proto.EnrollmentGrpc;
import dev.vt.kernel.Digests;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.atomic.AtomicInteger;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A relay closes the first connections, as a server does when a slow machine exceeds its handshake timeout. */
class InterruptedEnrollmentTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final AtomicInteger connections = new AtomicInteger();
    private volatile int connectionsToClose;

    @TempDir
    private Path directory;

    private X509Certificate certificate;
    private Server server;
    private ServerSocket relay;

    @BeforeEach
    void start() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair key = generator.generateKeyPair();
        X500Principal name = new X500Principal("CN=localhost");
        Instant now = Instant.now();
        certificate = new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                name,
                                BigInteger.ONE,
                                Date.from(now.minusSeconds(60)),
                                Date.from(now.plusSeconds(3600)),
                                name,
                                key.getPublic())
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(key.getPrivate())));
        server = NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0))
                .sslContext(GrpcSslContexts.configure(SslContextBuilder.forServer(key.getPrivate(), certificate))
                        .build())
                .addService(new EnrollmentGrpc.EnrollmentImplBase() {
                    @Override
                    public void enroll(EnrollRequest request, StreamObserver<EnrollResponse> response) {
                        if (!request.getToken().equals("valid")) {
                            response.onError(Status.UNAUTHENTICATED
                                    .withDescription("unknown token")
                                    .asException());
                            return;
                        }
                        response.onNext(
                                EnrollResponse.newBuilder().setId("node_1").build());
                        response.onCompleted();
                    }
                })
                .build()
                .start();
        relay = new ServerSocket(0, 16, LOOPBACK);
        Thread.startVirtualThread(this::relay);
    }

    @AfterEach
    void stop() throws IOException {
        relay.close();
        server.shutdownNow();
    }

    private void relay() {
        try {
            while (true) {
                Socket client = relay.accept();
                if (connections.incrementAndGet() <= connectionsToClose) {
                    client.close();
                    continue;
                }
                Socket upstream = new Socket(LOOPBACK, server.getPort());
                Thread.startVirtualThread(() -> copy(client, upstream));
                Thread.startVirtualThread(() -> copy(upstream, client));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // The other direction has ended.
        }
    }

    private ServerAddress address() {
        return new ServerAddress("localhost", relay.getLocalPort());
    }

    private Path fetchCa(byte[] expected) throws IOException {
        return BootstrapCa.file("sha256:" + Digests.sha256Hex(expected), address());
    }

    private Enrollment.Enrolled enroll(String token) throws Exception {
        Path ca = Files.writeString(
                directory.resolve("given.pem"), MemberFiles.text("CERTIFICATE", certificate.getEncoded()));
        return Enrollment.enroll(
                new MemberFiles(directory),
                address(),
                ca,
                EnrollRequest.newBuilder().setToken(token));
    }

    @Test
    void theCaIsFetchedAfterHandshakesBreakOff() throws Exception {
        connectionsToClose = Enrollment.MAX_ATTEMPTS - 1;

        assertThat(fetchCa(certificate.getEncoded()))
                .hasContent(MemberFiles.text("CERTIFICATE", certificate.getEncoded()));
    }

    @Test
    void fetchingTheCaGivesUpAndNamesTheStep() {
        connectionsToClose = Integer.MAX_VALUE;

        assertThatThrownBy(() -> fetchCa(certificate.getEncoded())).hasMessageContaining("the TLS handshake with");
        assertThat(connections).hasValue(Enrollment.MAX_ATTEMPTS);
    }

    @Test
    void anotherClustersCaIsRefusedImmediately() {
        assertThatThrownBy(() -> fetchCa(new byte[0])).hasMessageContaining("another cluster");
        assertThat(connections).hasValue(1);
    }

    @Test
    void aMachineEnrollsAfterConnectionsBreakOff() throws Exception {
        connectionsToClose = Enrollment.MAX_ATTEMPTS - 1;

        assertThat(enroll("valid").answer().getId()).isEqualTo("node_1");
    }

    @Test
    void aRefusalIsNotRepeated() {
        assertThatThrownBy(() -> enroll("wrong")).hasMessageContaining("unknown token");
        assertThat(connections).hasValue(1);
    }
}
