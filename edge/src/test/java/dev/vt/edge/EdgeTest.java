package dev.vt.edge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.vt.api.edge.EdgeTable;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.MemberAddress;
import dev.vt.api.proto.Ping;
import dev.vt.api.proto.RenewRequest;
import dev.vt.api.proto.ServerList;
import dev.vt.api.proto.ToEdge;
import dev.vt.edge.plane.EdgeIdentity;
import dev.vt.edge.relay.TestBackend;
import dev.vt.edge.relay.TestPorts;
import dev.vt.edge.table.Tables;
import dev.vt.identity.ServerAddress;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EdgeTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("::1");

    @TempDir
    Path directory;

    private TestAuthority authority;
    private ControlPlaneFixture control;
    private TestBackend backend;
    private Path dataDir;
    private int port;
    private int controlPort;

    @BeforeEach
    void enrol() throws Exception {
        authority = new TestAuthority();
        authority.write(directory.resolve("ca.pem"));
        Files.writeString(directory.resolve("token"), ControlPlaneFixture.TOKEN + "\n");
        control = new ControlPlaneFixture(authority, 0);
        controlPort = control.port();
        backend = TestBackend.echo("A");
        dataDir = directory.resolve("edge");
        port = TestPorts.reserve();
        assertThat(enroll("token")).isZero();
    }

    @AfterEach
    void stop() throws Exception {
        control.close();
        backend.close();
    }

    @Test
    void enrolledOnceTheKeyStaysPrivateAndTheTokenIsNotNeededAgain() throws Exception {
        assertThat(EdgeIdentity.load(dataDir)).hasValue(new EdgeIdentity(Tables.EDGE, Tables.CLUSTER));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(EdgeIdentity.keyFile(dataDir))))
                .isEqualTo("rw-------");
        assertThat(enroll("token")).isZero();
    }

    @Test
    void wrongTokenEnrolsNothing() throws Exception {
        Files.writeString(directory.resolve("bad"), "vt_enr_other");
        dataDir = directory.resolve("other");
        assertThat(enroll("bad")).isEqualTo(7);
        assertThat(EdgeIdentity.load(dataDir)).isEmpty();
    }

    @Test
    void heartbeatsReportTheConnectionRateOfEachInstance() throws Exception {
        control.send(table(5));
        try (Edge _ = start()) {
            control.await(FromEdge::hasRouteStatus);
            assertThat(roundTrip()).isEqualTo("Ax");

            assertThat(control.awaitRequestRates())
                    .singleElement()
                    .satisfies(rate -> assertThat(rate.asDouble()).isBetween(0.001, 0.25));
        }
    }

    @Test
    void tableFromTheServerIsAppliedAndReported() throws Exception {
        control.send(table(5));
        try (Edge edge = start()) {
            assertThat(control.await(FromEdge::hasHello).getHello().getEdgeId()).isEqualTo(Tables.EDGE);
            assertThat(control.await(FromEdge::hasApplied).getApplied().getRevision())
                    .isEqualTo(5);
            assertThat(control.await(FromEdge::hasRouteStatus).getRouteStatus().getStatus())
                    .isEqualTo("bound");
            assertThat(roundTrip()).isEqualTo("Ax");
            assertThat(edge.status().server()).isEqualTo("[::1]:" + controlPort);
            assertThat(edge.reasonsNotReady()).isEmpty();
            assertThat(edge.metrics()).contains("vt_edge_table_revision 5");
        }
        String line = Files.readString(dataDir.resolve("access.log"));
        assertThat(line).contains("\"route_id\":\"rt_a\"", "\"bytes_received\":1,", "\"end\":\"client_fin\"");
    }

    /**
     * Renewal starts immediately, because two thirds of the lifetime have passed. Open streams continue; new ones use
     * the new certificate.
     */
    @Test
    void certificateIsRenewedUnderAStreamThatStays() throws Exception {
        dataDir = directory.resolve("short");
        control.setCertificateLifetime(Duration.ofMinutes(10));
        assertThat(enroll("token")).isZero();
        X509Certificate old = certificate();
        control.refuseRenewals(true);
        control.send(table(5));
        try (Edge _ = start()) {
            assertThat(control.awaitDial()).isEqualTo(old);
            RenewRequest refused = control.awaitRenewal();
            assertThat(refused.getCertificateDer().toByteArray()).isEqualTo(old.getEncoded());
            assertThat(proves(old, refused)).isTrue();
            String told = control.await(message -> message.hasHeartbeat()
                            && message.getHeartbeat()
                                    .getObservedJson()
                                    .toStringUtf8()
                                    .contains("_failed\":"))
                    .getHeartbeat()
                    .getObservedJson()
                    .toStringUtf8();
            assertThat(told).contains("certificate_renewal_failed").contains("the edge is revoked");
        }

        control.refuseRenewals(false);
        try (Edge _ = start()) {
            control.awaitDial();
            RenewRequest asked = control.awaitRenewal();
            assertThat(roundTrip()).isEqualTo("Ax");
            await(() -> !certificate().equals(old));
            X509Certificate renewed = certificate();
            assertThat(renewed.getPublicKey())
                    .isEqualTo(
                            new JcaPKCS10CertificationRequest(asked.getCsrDer().toByteArray()).getPublicKey());
            assertThat(control.wasDialledAgain()).isFalse();
            control.send(table(6));
            control.await(
                    message -> message.hasApplied() && message.getApplied().getRevision() == 6);

            control.hangUp();

            assertThat(control.awaitDial()).isEqualTo(renewed);
            assertThat(roundTrip()).isEqualTo("Ax");
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(EdgeIdentity.keyFile(dataDir))))
                .isEqualTo("rw-------");
        assertThat(dataDir.resolve("next-key.pem")).doesNotExist();
    }

    private X509Certificate certificate() throws Exception {
        try (InputStream in = Files.newInputStream(EdgeIdentity.certificateFile(dataDir))) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    private static boolean proves(X509Certificate old, RenewRequest request) throws Exception {
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initVerify(old);
        signature.update("vt-renew-v1\0".getBytes(UTF_8));
        signature.update(request.getCsrDer().toByteArray());
        return signature.verify(request.getProof().toByteArray());
    }

    /** More than seven days after its certificate expired, an edge enrolls with a new identity. */
    @Test
    void lostCertificateLetsTheEdgeEnrolAgain() throws Exception {
        dataDir = directory.resolve("lost");
        control.setCertificateLifetime(Duration.ofDays(-8));
        assertThat(enroll("token")).isZero();
        X509Certificate lost = certificate();
        control.setCertificateLifetime(Duration.ofHours(1));

        assertThat(enroll("token")).isZero();

        assertThat(certificate()).isNotEqualTo(lost);
    }

    /** Unknown fields from a server of another version are ignored; omitted settings keep their values. */
    @Test
    void settingsOfTheClusterArriveWithTheTable() throws Exception {
        String json = new String(Json.bytes(table(5)), UTF_8);
        control.send(ByteString.copyFromUtf8("{\"settings\":{\"max_connections_per_client\":1,\"hologram\":{\"x\":1}},"
                + "\"hologram\":[1]," + json.substring(1)));
        try (Edge _ = start()) {
            assertThat(control.await(FromEdge::hasApplied).getApplied().getRejectedReason())
                    .isEmpty();
            try (Socket first = new Socket(LOOPBACK, port)) {
                assertThat(first.getInputStream().read()).isEqualTo('A');
                try (Socket second = new Socket(LOOPBACK, port)) {
                    second.setSoTimeout(10_000);
                    assertThatThrownBy(() -> second.getInputStream().read()).isInstanceOf(SocketException.class);
                }
                control.send(ByteString.copyFromUtf8("{\"settings\":{\"max_connections_per_client\":9},"
                        + new String(Json.bytes(table(6)), UTF_8).substring(1)));
                control.await(
                        message -> message.hasApplied() && message.getApplied().getRevision() == 6);
                assertThat(roundTrip()).isEqualTo("Ax");
            }
            control.send(ByteString.copyFromUtf8(
                    "{\"settings\":{\"sniff_timeout_ms\":0}," + new String(Json.bytes(table(7)), UTF_8).substring(1)));
            assertThat(control.await(message -> message.hasApplied()
                                    && !message.getApplied().getRejectedReason().isEmpty())
                            .getApplied()
                            .getRejectedReason())
                    .contains("sniff_timeout_ms");
        }
    }

    @Test
    void invalidTableIsReportedAndTheOldOneServes() throws Exception {
        control.send(table(5));
        try (Edge edge = start()) {
            control.await(FromEdge::hasApplied);
            control.send(Tables.revision(6).tcp("rt_a", port).tcp("rt_b", port).build());
            FromEdge rejected = control.await(FromEdge::hasApplied);
            assertThat(rejected.getApplied().getRevision()).isEqualTo(5);
            assertThat(rejected.getApplied().getRejectedReason()).contains("shared");
            assertThat(edge.status().differences()).containsExactly("~ rt_a backends", "+ rt_b");
            control.send(ByteString.copyFromUtf8("{\"revision\":"));
            assertThat(control.await(FromEdge::hasApplied).getApplied().getRejectedReason())
                    .isNotEmpty();
            assertThat(roundTrip()).isEqualTo("Ax");
            assertThat(edge.status().rejection()).isNotEmpty();
        }
    }

    /** Whenever the edge cannot apply a change, it asks for the full table. */
    @Test
    void aChangeWithAnUnknownBaseTriggersAFullTable() throws Exception {
        control.send(table(5));
        try (Edge edge = start()) {
            assertThat(control.await(FromEdge::hasHello).getHello().getTakesChanges())
                    .isTrue();
            control.await(FromEdge::hasApplied);
            control.change(table(5), table(6));
            assertThat(control.await(FromEdge::hasApplied).getApplied().getRevision())
                    .isEqualTo(6);

            control.change(table(7), table(8));

            control.await(FromEdge::hasHello);
            assertThat(control.await(FromEdge::hasApplied).getApplied().getRevision())
                    .isEqualTo(8);
            assertThat(edge.status().appliedRevision()).isEqualTo(8);
            assertThat(roundTrip()).isEqualTo("Ax");
        }
    }

    /**
     * A requested drain reports not ready immediately, then stops accepting, and resets open connections at the
     * deadline.
     */
    @Test
    void anEdgeIsDrainedAndServesAgain() throws Exception {
        control.send(table(5));
        try (Edge edge = start();
                Socket open = new Socket(LOOPBACK, await(control, port))) {
            assertThat(open.getInputStream().read()).isEqualTo('A');

            control.send(Tables.revision(6)
                    .tcp("rt_a", port, backend.port())
                    .draining()
                    .build());

            await(() -> edge.reasonsNotReady().contains("draining"));
            await(() -> edge.status().ports().isEmpty());
            // The loops close their listeners one by one.
            await(() -> isRefused(port));
            open.getOutputStream().write('x');
            assertThat(open.getInputStream().read()).isEqualTo('x');
            // A table change during the drain opens no listener.
            control.send(Tables.revision(7)
                    .tcp("rt_a", port, backend.port())
                    .draining()
                    .build());
            control.await(
                    message -> message.hasApplied() && message.getApplied().getRevision() == 7);
            assertThat(edge.status().ports()).isEmpty();

            control.send(table(8));

            await(() -> edge.reasonsNotReady().isEmpty());
            assertThat(roundTrip()).isEqualTo("Ax");
        }
    }

    private static boolean isRefused(int port) {
        try {
            new Socket(LOOPBACK, port).close();
            return false;
        } catch (ConnectException e) {
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the edge has its first table, and returns the port. */
    private static int await(ControlPlaneFixture control, int port) throws Exception {
        control.await(FromEdge::hasApplied);
        return port;
    }

    @Test
    void restartWithoutAnyServerListensWithinTwoSeconds() throws Exception {
        control.send(table(5));
        try (Edge edge = start()) {
            control.await(FromEdge::hasApplied);
            assertThat(edge.status().appliedRevision()).isEqualTo(5);
        }
        control.close();
        long begin = System.nanoTime();
        try (Edge edge = start()) {
            assertThat(roundTrip()).isEqualTo("Ax");
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(2));
            assertThat(edge.status().appliedRevision()).isEqualTo(5);
        }
    }

    @Test
    void lostServerChangesNothingAndIsFollowedAgain() throws Exception {
        control.send(table(5));
        try (Edge edge = start()) {
            control.await(FromEdge::hasApplied);
            control.close();
            await(() -> edge.status().server().isEmpty());
            assertThat(roundTrip()).isEqualTo("Ax");
            control = new ControlPlaneFixture(authority, controlPort);
            control.send(Tables.revision(9).tcp("rt_new", port, backend.port()).build());
            assertThat(control.await(FromEdge::hasApplied).getApplied().getRevision())
                    .isEqualTo(9);
            assertThat(roundTrip()).isEqualTo("Ax");
        }
    }

    @Test
    void silentServerIsLeftForALearnedOneThatIsRememberedAcrossRestarts() throws Exception {
        control.send(table(5));
        try (ControlPlaneFixture second = new ControlPlaneFixture(authority, 0)) {
            String address = "[::1]:" + second.port();
            second.send(table(6));
            try (Edge edge = start()) {
                control.await(FromEdge::hasApplied);
                control.send(ToEdge.newBuilder()
                        .setServers(ServerList.newBuilder()
                                .setServerId("srv_1")
                                .addServers(MemberAddress.newBuilder()
                                        .setId("srv_2")
                                        .setAddress(address)))
                        .build());

                // The connection stays open, but no further ping follows.
                control.send(
                        ToEdge.newBuilder().setPing(Ping.getDefaultInstance()).build());

                await(() -> edge.status().appliedRevision() == 6);
                assertThat(edge.status().server()).isEqualTo(address);
            }
            control.close();
            try (Edge edge = start()) {
                await(() -> edge.status().server().equals(address));
            }
        }
    }

    /** The thread that follows the server writes to the data directory. */
    @Test
    void closeWaitsForTheTableThatIsBeingApplied() throws Exception {
        // Reading this much white space keeps the thread busy.
        control.send(ByteString.copyFromUtf8(" ".repeat(3 << 20) + new String(Json.bytes(table(5)), UTF_8)));
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        Thread follower;
        try (Edge edge = start()) {
            follower = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().equals("edge-follow") && !before.contains(thread))
                    .findFirst()
                    .orElseThrow();
            await(() -> !edge.status().server().isEmpty());
        }
        assertThat(follower.isAlive()).isFalse();
    }

    @Test
    void portsStayClosedWhileNoBackendOfTheSavedTableIsRoutable() throws Exception {
        // The kernel refuses TCP to a multicast address as it does without a route, and sends nothing.
        control.send(
                ByteString.copyFromUtf8(new String(Json.bytes(table(5)), UTF_8).replace("\"::1\"", "\"ff01::1\"")));
        try (Edge _ = start()) {
            assertThat(control.await(FromEdge::hasApplied).getApplied().getRevision())
                    .isEqualTo(5);
        }
        try (Edge edge = start()) {
            control.await(FromEdge::hasApplied);
            assertThat(edge.reasonsNotReady()).singleElement().asString().contains("overlay");
            assertThat(edge.status().routes().getFirst().state()).isEqualTo("starting");
            assertThat(isRefused(port)).isTrue();

            control.send(table(6));

            await(() -> edge.reasonsNotReady().isEmpty());
            assertThat(roundTrip()).isEqualTo("Ax");
        }
    }

    @Test
    void olderTableIsNotGoneBackTo() throws Exception {
        control.send(table(5));
        try (Edge edge = start()) {
            control.await(FromEdge::hasApplied);
            control.send(Tables.revision(4).build());
            assertThat(control.await(FromEdge::hasApplied).getApplied().getRevision())
                    .isEqualTo(5);
            assertThat(edge.status().routes()).hasSize(1);
        }
    }

    @Test
    void secondTableOfOneRevisionIsAppliedBecauseItMaySayMore() throws Exception {
        control.send(Tables.revision(5).build());
        try (Edge edge = start()) {
            control.await(FromEdge::hasApplied);
            control.send(table(5));
            assertThat(control.await(FromEdge::hasRouteStatus).getRouteStatus().getStatus())
                    .isEqualTo("bound");
            assertThat(roundTrip()).isEqualTo("Ax");
            assertThat(edge.status().appliedRevision()).isEqualTo(5);
        }
    }

    @Test
    void portThatIsTakenIsReportedAsFailedAndLaterAsBound() throws Exception {
        ServerSocket squatter = new ServerSocket(port, 1, LOOPBACK);
        control.send(table(5));
        try (Edge edge = start()) {
            FromEdge status = control.await(FromEdge::hasRouteStatus);
            assertThat(status.getRouteStatus().getStatus()).isEqualTo("failed");
            assertThat(status.getRouteStatus().getReasonCode()).isEqualTo("bind_failed");
            assertThat(edge.reasonsNotReady()).isNotEmpty();
            squatter.close();
            assertThat(control.await(FromEdge::hasRouteStatus).getRouteStatus().getStatus())
                    .isEqualTo("bound");
            assertThat(roundTrip()).isEqualTo("Ax");
        }
    }

    @Test
    void adminPortTellsHealthMetricsAndStatus() throws Exception {
        control.send(table(5));
        try (Edge edge = start();
                HttpClient http = HttpClient.newHttpClient()) {
            control.await(FromEdge::hasApplied);
            int adminPort = Json.parse(Files.readAllBytes(dataDir.resolve(Edge.ADMIN_FILE)))
                    .path("port")
                    .asInt();
            for (String path : List.of("/healthz", "/readyz", "/metrics", "/status")) {
                HttpResponse<String> answer = http.send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + adminPort + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString(UTF_8));
                assertThat(answer.statusCode()).as(path).isEqualTo(200);
            }
            assertThat(EdgeCommands.status(dataDir)).isZero();
            assertThat(edge.isHealthy()).isTrue();
        }
    }

    @Test
    void anEdgeThatIsNotEnrolledDoesNotRun() {
        assertThat(EdgeCommands.run(options(directory.resolve("none")))).isEqualTo(2);
    }

    private int enroll(String tokenFile) {
        return EdgeCommands.enroll(
                dataDir,
                new ServerAddress("::1", controlPort),
                directory.resolve("ca.pem").toString(),
                directory.resolve(tokenFile),
                "e1",
                "",
                List.of());
    }

    private Edge start() throws IOException {
        return new Edge(options(dataDir), EdgeIdentity.load(dataDir).orElseThrow());
    }

    private EdgeOptions options(Path data) {
        return new EdgeOptions(
                data,
                List.of(new ServerAddress("::1", controlPort)),
                LOOPBACK,
                new InetSocketAddress("127.0.0.1", 0),
                Duration.ZERO,
                Optional.of(Duration.ofSeconds(5)),
                true,
                true,
                false,
                List.of(),
                false,
                Optional.empty(),
                Optional.empty());
    }

    private EdgeTable table(long revision) {
        return Tables.revision(revision).tcp("rt_a", port, backend.port()).build();
    }

    private String roundTrip() throws IOException {
        try (Socket client = new Socket(LOOPBACK, port)) {
            client.setSoTimeout(10_000);
            client.getOutputStream().write('x');
            client.shutdownOutput();
            return new String(client.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(15);
        while (!condition.call()) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            LockSupport.parkNanos(5_000_000);
        }
    }
}
