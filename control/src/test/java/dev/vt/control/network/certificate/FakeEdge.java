package dev.vt.control.network.certificate;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.edge.EdgeTable;
import dev.vt.api.proto.CertificatesApplied;
import dev.vt.api.proto.EdgeHello;
import dev.vt.api.proto.EdgePlaneGrpc;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.RouteStatus;
import dev.vt.api.proto.ToEdge;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestStream;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Follows a test server as an edge does: binds every route, and serves certificates from the moment it acknowledges them. */
final class FakeEdge implements AutoCloseable {
    private final TestMember member;
    private final TestStream<FromEdge, ToEdge> stream;
    private final Thread follower;
    private final Duration lag;
    private volatile boolean closed;
    private volatile @Nullable Pebble delegatedBy;
    private volatile EdgeTable table = new EdgeTable("", 0, List.of());
    private volatile @Nullable EdgeCertificates certificates;

    /** @param lag how long it takes to apply a challenge */
    FakeEdge(TestServer server, String name, boolean servesHttp, Duration lag) {
        this(server, name, servesHttp, servesHttp, lag);
    }

    /** @param takesOptions false for an edge of a release without route options and wildcards */
    FakeEdge(TestServer server, String name, boolean servesHttp, boolean takesOptions, Duration lag) {
        try (TestMember stranger = TestMember.stranger(server)) {
            member = stranger.as(stranger.enroll(
                    TestMember.request("edge", TestMember.token(server, "edge"), name, stranger.pair()).toBuilder()
                            .clearAddresses()
                            .addAddresses("127.0.0.1")
                            .build()));
        }
        this.lag = lag;
        stream = TestStream.open(
                responses -> EdgePlaneGrpc.newStub(member.channel()).follow(responses));
        stream.send(FromEdge.newBuilder()
                .setHello(EdgeHello.newBuilder()
                        .setEdgeId(member.id())
                        .setServesHttp(servesHttp)
                        .setTakesHttpOptions(takesOptions))
                .build());
        follower = Thread.ofVirtual().start(() -> {
            while (!closed) {
                Optional.ofNullable(stream.poll(Duration.ofMillis(50))).ifPresent(this::apply);
            }
        });
    }

    private void apply(ToEdge message) {
        if (message.hasTableJson()) {
            table = Json.read(message.getTableJson().toByteArray(), EdgeTable.class);
            table.routes()
                    .forEach(route -> stream.send(FromEdge.newBuilder()
                            .setRouteStatus(RouteStatus.newBuilder()
                                    .setRouteId(route.routeId())
                                    .setStatus("bound"))
                            .build()));
        } else if (message.hasCertificatesJson()) {
            EdgeCertificates received = Json.read(message.getCertificatesJson().toByteArray(), EdgeCertificates.class);
            if (!received.challenges().isEmpty()) {
                LockSupport.parkNanos(lag.toNanos());
            }
            certificates = received;
            publishZones();
            stream.send(FromEdge.newBuilder()
                    .setCertificatesApplied(CertificatesApplied.newBuilder().setRevision(received.revision()))
                    .build());
        }
    }

    /** From now on, the edge's TXT records appear in the CA's name server. */
    void delegateFrom(Pebble pebble) {
        delegatedBy = pebble;
        publishZones();
    }

    private void publishZones() {
        Pebble pebble = delegatedBy;
        EdgeCertificates current = certificates;
        if (pebble == null || current == null) {
            return;
        }
        try {
            for (EdgeCertificates.Zone zone : current.zones()) {
                for (String text : zone.texts()) {
                    pebble.addText(zone.name(), text);
                }
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    EdgeTable table() {
        return table;
    }

    Optional<EdgeCertificates> certificates() {
        return Optional.ofNullable(certificates);
    }

    Optional<EdgeCertificates.Certificate> certificate(String hostname) {
        return certificates().stream()
                .flatMap(all -> all.certificates().stream())
                .filter(each -> each.hostname().equals(hostname))
                .findFirst();
    }

    Optional<String> answer(String token) {
        return certificates().stream()
                .flatMap(all -> all.challenges().stream())
                .filter(each -> each.token().equals(token))
                .map(EdgeCertificates.Challenge::keyAuthorization)
                .findFirst();
    }

    @Override
    public void close() {
        closed = true;
        try {
            follower.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        member.close();
    }
}
