package dev.vt.control.fleet.enrollment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.vt.api.proto.EdgeHeartbeat;
import dev.vt.api.proto.EnrollmentGrpc;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.FromNode;
import dev.vt.api.proto.ToEdge;
import dev.vt.api.proto.ToNode;
import dev.vt.control.crypto.ca.TestRequests;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestStream;
import dev.vt.kernel.Json;
import io.grpc.Status;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a CA rotation over the real ports, as seen by an operator, a node and an edge. */
class AuthorityChangeTest {
    private static final String AUTHORITY = "/v1/cluster/authority";
    private static final Duration WITHIN = Duration.ofSeconds(60);

    @RegisterExtension
    final TestServer server = TestServer.still();

    private JsonNode authority() {
        return server.operator().get(AUTHORITY).json();
    }

    private List<String> awaited() {
        List<String> out = new ArrayList<>();
        authority().path("awaited").forEach(member -> out.add(member.path("id").asText()));
        return out;
    }

    private TestReply rotate() {
        return server.operator().send("POST", AUTHORITY + "/rotate", null);
    }

    private TestReply advance(boolean force) {
        return server.operator().post(AUTHORITY + "/advance", Json.object().put("force", force));
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + WITHIN.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited in vain").isLessThan(deadline);
            LockSupport.parkNanos(20_000_000);
        }
    }

    /** Returns the heartbeat of a member that trusts these CAs and has a certificate from the first. */
    private static String observed(String... fingerprints) {
        var out = Json.object();
        var identity = out.putObject("identity").put("issuer", fingerprints[0]);
        List.of(fingerprints).forEach(identity.putArray("authorities")::add);
        return out.toString();
    }

    private static FromEdge edgeSays(String observed) {
        return FromEdge.newBuilder()
                .setHeartbeat(EdgeHeartbeat.newBuilder().setObservedJson(ByteString.copyFromUtf8(observed)))
                .build();
    }

    private TestMember renewed(TestMember member) {
        KeyPair next = TestRequests.keyPair("secp256r1");
        ByteString certificate = EnrollmentGrpc.newBlockingStub(member.channel())
                .renew(RenewalTest.request(member, next))
                .getCertificateDer();
        return member.as(
                next,
                member.identity().toBuilder().setCertificateDer(certificate).build());
    }

    @Test
    void aNewCaIsTrustedThenIssuesAndThenReplacesTheOldOne() {
        String old = authority().path("fingerprint").asText();
        assertThat(authority().path("step").asText()).isEqualTo("settled");
        assertThat(advance(false).code()).isEqualTo("invalid_state");
        try (TestMember node = TestMember.enrolled(server, "node", "n1");
                TestMember edge = TestMember.enrolled(server, "edge", "e1")) {
            TestStream<FromNode, ToNode> link = node.hello();
            link.next();
            TestStream<FromEdge, ToEdge> table = edge.follow();
            table.next();

            assertThat(rotate().resource().path("step").asText()).isEqualTo("trusting");
            assertThat(rotate().code()).isEqualTo("invalid_state");
            String next = authority().path("other_fingerprint").asText();
            assertThat(authority().path("fingerprint").asText()).isEqualTo(old);
            await(() -> awaited().equals(List.of(node.id(), edge.id())));
            assertThat(advance(false).code()).isEqualTo("invalid_state");

            // The CAs are sent for as long as the heartbeats list other ones.
            link.send(TestMember.heartbeat(observed(old)));
            assertThat(link.next().getTrustedAuthorities().getCaDerList()).hasSize(2);
            table.send(edgeSays(observed(old)));
            assertThat(table.next().getTrustedAuthorities().getCaDerList()).hasSize(2);
            link.send(TestMember.heartbeat(observed(old, next)));
            table.send(edgeSays(observed(old, next)));
            await(() -> awaited().isEmpty());

            assertThat(advance(false).resource().path("step").asText()).isEqualTo("issuing");
            assertThat(authority().path("fingerprint").asText()).isEqualTo(next);
            await(() -> awaited().equals(List.of(node.id(), edge.id())));
            // A certificate from the old CA is still accepted, and can be renewed early.
            try (TestMember nodeOfNext = renewed(node);
                    TestMember edgeOfNext = renewed(edge)) {
                TestStream<FromNode, ToNode> newLink = nodeOfNext.hello();
                newLink.next();
                newLink.send(TestMember.heartbeat(observed(next, old)));
                TestStream<FromEdge, ToEdge> newTable = edgeOfNext.follow();
                newTable.next();
                newTable.send(edgeSays(observed(next, old)));
                await(() -> awaited().isEmpty());

                assertThat(advance(false).resource().path("step").asText()).isEqualTo("settled");
                assertThat(authority().path("other_fingerprint").isNull()).isTrue();
                newLink.send(TestMember.heartbeat(observed(next, old)));
                assertThat(newLink.next().getTrustedAuthorities().getCaDerList())
                        .hasSize(1);
            }
            try (TestMember late = node.as(node.identity())) {
                await(() -> {
                    Status end = late.hello().end();
                    return end.getCode() == Status.Code.UNAVAILABLE;
                });
            }
        }
    }

    /** A rotation resumes at the same step after a restart. */
    @Test
    void rotationSkipsAnUnresponsiveMemberOnlyByForce() {
        try (TestMember node = TestMember.enrolled(server, "node", "n1")) {
            node.hello().next();
            rotate();
            assertThat(advance(false).code()).isEqualTo("invalid_state");
            server.restart();
            assertThat(authority().path("step").asText()).isEqualTo("trusting");
            assertThat(advance(true).resource().path("step").asText()).isEqualTo("issuing");
            assertThat(advance(true).resource().path("step").asText()).isEqualTo("settled");
        }
        try (TestMember another = TestMember.enrolled(server, "node", "n2")) {
            another.hello().next();
        }
    }
}
