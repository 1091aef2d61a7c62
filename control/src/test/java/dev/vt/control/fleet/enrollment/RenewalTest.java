package dev.vt.control.fleet.enrollment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.vt.api.proto.EnrollmentGrpc;
import dev.vt.api.proto.RenewRequest;
import dev.vt.control.crypto.ca.TestRequests;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestServer;
import dev.vt.control.transport.machineapi.GrpcProblems;
import dev.vt.kernel.Json;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.Signature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests certificate renewal over the real port. Only the server's clock advances and TLS uses the real one, so the
 * tests start in the past.
 */
class RenewalTest {
    @RegisterExtension
    final TestServer server = TestServer.still();

    private static final Duration DUE = Duration.ofDays(21);

    @BeforeEach
    void beginInThePast() {
        server.advance(DUE.negated());
    }

    static RenewRequest request(TestMember member, KeyPair next) {
        return request(
                member.identity().getCertificateDer(), next, member.pair().getPrivate());
    }

    private static RenewRequest request(ByteString certificate, KeyPair next, PrivateKey prover) {
        byte[] request = TestRequests.request(next);
        return RenewRequest.newBuilder()
                .setCertificateDer(certificate)
                .setCsrDer(ByteString.copyFrom(request))
                .setProof(ByteString.copyFrom(proof(request, prover)))
                .build();
    }

    private static byte[] proof(byte[] request, PrivateKey prover) {
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(prover);
            signature.update("vt-renew-v1\0".getBytes(StandardCharsets.US_ASCII));
            signature.update(request);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static KeyPair key() {
        return TestRequests.keyPair("secp256r1");
    }

    private ByteString renew(RenewRequest request) {
        try (TestMember stranger = TestMember.remoteStranger(server)) {
            return EnrollmentGrpc.newBlockingStub(stranger.channel())
                    .renew(request)
                    .getCertificateDer();
        }
    }

    private String refusal(RenewRequest request) {
        StatusRuntimeException refused = catchThrowableOfType(StatusRuntimeException.class, () -> renew(request));
        return String.valueOf(Objects.requireNonNull(refused.getTrailers()).get(GrpcProblems.CODE));
    }

    private TestMember renewed(TestMember member, KeyPair next) {
        ByteString certificate = renew(request(member, next));
        return member.as(
                next,
                member.identity().toBuilder().setCertificateDer(certificate).build());
    }

    @Test
    void aCertificateFromTheFutureIsReplacedOnce() {
        try (TestMember member = TestMember.enrolled(server, "node", "m1")) {
            server.advance(DUE.plusDays(10));
            try (TestMember postdated = renewed(member, key())) {
                server.advance(Duration.ofDays(-10));
                try (TestMember current = renewed(postdated, key())) {
                    assertThat(refusal(request(current, key()))).isEqualTo("invalid_state");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "edge"})
    void aMemberGetsTheNextCertificateAndItsStreamStays(String kind) {
        try (TestMember member = TestMember.enrolled(server, kind, "m1")) {
            boolean node = kind.equals("node");
            var link = node ? member.hello() : member.follow();
            link.next();
            server.advance(DUE);

            try (TestMember next = renewed(member, key())) {
                assertThat(member.id()).isEqualTo(next.id());
                (node ? next.hello() : next.follow()).next();
                // Both certificates are accepted for a day, then only the new one.
                (node ? member.hello() : member.follow()).next();
                server.advance(Duration.ofHours(25));
                assertThat((node ? member.hello() : member.follow()).end().getCode())
                        .isEqualTo(Status.Code.PERMISSION_DENIED);
                (node ? next.hello() : next.follow()).next();
                assertThat(server.operator()
                                .get("/v1/" + kind + "s/" + member.id())
                                .json()
                                .path("cert_not_after")
                                .asText())
                        .startsWith(server.now()
                                .minus(Duration.ofHours(25))
                                .plus(Duration.ofDays(30))
                                .toString()
                                .substring(0, 10));
            }
        }
    }

    @Test
    void lifeAndOverlapAreAsTheClusterIsConfigured() {
        try (TestMember member = TestMember.enrolled(server, "node", "n1")) {
            member.hello().next();
            server.advance(DUE);
            ObjectNode config = Json.object();
            config.putObject("document")
                    .putObject("certificates")
                    .put("life_days", 90)
                    .put("overlap_hours", 1);
            assertThat(server.operator()
                            .ifMatch(0)
                            .put("/v1/cluster/config", config)
                            .status())
                    .isEqualTo(200);

            try (TestMember next = renewed(member, key())) {
                assertThat(server.operator()
                                .get("/v1/nodes/" + member.id())
                                .json()
                                .path("cert_not_after")
                                .asText())
                        .startsWith(server.now()
                                .plus(Duration.ofDays(90))
                                .toString()
                                .substring(0, 10));
                server.advance(Duration.ofMinutes(61));
                assertThat(member.hello().end().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
                next.hello().next();
            }
        }
    }

    /** Renewal does not close a stream that was opened with the old certificate. */
    @Test
    void anOpenStreamOutlivesItsCertificate() {
        try (TestMember node = TestMember.enrolled(server, "node", "n1")) {
            var link = node.hello();
            link.next();
            server.advance(DUE);
            renew(request(node, key()));
            server.advance(Duration.ofHours(25));

            link.send(TestMember.heartbeat());
            server.operator()
                    .patch(
                            "/v1/nodes/" + node.id(),
                            Json.parse("{\"labels\":{\"a\":\"b\"}}".getBytes(StandardCharsets.UTF_8)));

            assertThat(link.isOpen()).isTrue();
            assertThat(server.control().nodeLinks().isConnected(node.id())).isTrue();
        }
    }

    /**
     * A member that is killed after the server commits but before it saves the certificate retries with the key that it
     * stored.
     */
    @Test
    void aLostAnswerIsGivenAgainHoweverLate() {
        try (TestMember node = TestMember.enrolled(server, "node", "n1")) {
            server.advance(DUE);
            KeyPair next = key();
            ByteString first = renew(request(node, next));
            long head = server.control().store().head();

            assertThat(renew(request(node, next))).isEqualTo(first);
            server.advance(Duration.ofDays(3));
            assertThat(renew(request(node, next))).isEqualTo(first);
            // A repeated request appends no event.
            assertThat(server.control().store().head()).isEqualTo(head);
            // A request for a different new key comes from another machine, or from an attacker with the old key.
            assertThat(refusal(request(node, key()))).isEqualTo("unauthorized");
        }
    }

    @Test
    void anExpiredCertificateIsRenewableForSevenDays() {
        server.advance(Duration.ofDays(-15));
        try (TestMember node = TestMember.enrolled(server, "node", "n1");
                TestMember late = TestMember.enrolled(server, "node", "n2")) {
            server.advance(Duration.ofDays(36));
            try (TestMember again = renewed(node, key())) {
                again.hello().next();
            }

            server.advance(Duration.ofDays(2));
            RenewRequest tooLate = request(late, key());
            assertThat(refusal(tooLate)).isEqualTo("unauthorized");
            StatusRuntimeException refused = catchThrowableOfType(StatusRuntimeException.class, () -> renew(tooLate));
            assertThat(refused.getStatus().getDescription()).contains("vt nodes activate " + late.id());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "edge"})
    void aLongAbsentMemberReturnsOnceAnOperatorActivatesIt(String kind) {
        server.advance(Duration.ofDays(-20));
        try (TestMember member = TestMember.enrolled(server, kind, "m1")) {
            String activate = "/v1/" + kind + "s/" + member.id() + "/activate";
            String fix = "vt " + kind + "s activate m1";
            server.advance(Duration.ofDays(39));
            server.operator().post(activate, Json.object());
            assertThat(refusal(request(member, key())))
                    .as("not approved in advance")
                    .isEqualTo("unauthorized");
            assertThat(doctorsFixes()).contains(fix);

            assertThat(server.operator().post(activate, Json.object()).receiptStatus())
                    .isEqualTo("applied");
            assertThat(doctorsFixes()).doesNotContain(fix);
            server.advance(Duration.ofDays(2));
            assertThat(refusal(request(member, key())))
                    .as("the approval has lapsed")
                    .isEqualTo("unauthorized");

            server.operator().post(activate, Json.object());
            try (TestMember again = renewed(member, key())) {
                (kind.equals("node") ? again.hello() : again.follow()).next();
            }
            assertThat(doctorsFixes()).doesNotContain(fix);
        }
    }

    @Test
    void theServersOwnMachineNeedsNoApproval() {
        try (TestMember node = TestMember.enrolled(server, "node", "n1");
                TestMember local = TestMember.stranger(server)) {
            server.advance(Duration.ofDays(60));
            RenewRequest request = request(node, key());
            assertThat(refusal(request)).isEqualTo("unauthorized");

            assertThat(EnrollmentGrpc.newBlockingStub(local.channel())
                            .renew(request)
                            .getCertificateDer())
                    .isNotEmpty();
            assertThat(doctorsFixes()).doesNotContain("vt nodes activate n1");
        }
    }

    private List<String> doctorsFixes() {
        return server.operator().get("/v1/cluster/doctor").json().findValuesAsText("fix");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "edge"})
    void aRevokedMemberGetsNothing(String kind) {
        try (TestMember member = TestMember.enrolled(server, kind, "m1")) {
            server.advance(DUE);
            KeyPair next = key();
            renew(request(member, next));
            server.operator().post("/v1/" + kind + "s/" + member.id() + "/revoke", Json.object());

            assertThat(refusal(request(member, next))).isEqualTo("forbidden");
            assertThat(refusal(request(member, key()))).isEqualTo("forbidden");
        }
    }

    @Test
    void earlyOrUnauthenticatedRenewalsAreRefused() {
        try (TestMember node = TestMember.enrolled(server, "node", "n1");
                TestMember other = TestMember.enrolled(server, "node", "n2")) {
            assertThat(refusal(request(node, key()))).as("too early").isEqualTo("invalid_state");
            server.advance(DUE);
            ByteString certificate = node.identity().getCertificateDer();
            RenewRequest good = request(node, key());

            assertThat(refusal(request(certificate, key(), other.pair().getPrivate())))
                    .as("another's key")
                    .isEqualTo("unauthorized");
            assertThat(refusal(good.toBuilder()
                            .setCsrDer(request(node, key()).getCsrDer())
                            .build()))
                    .as("proof of another request")
                    .isEqualTo("unauthorized");
            assertThat(refusal(good.toBuilder()
                            .setProof(ByteString.copyFromUtf8("x"))
                            .build()))
                    .isEqualTo("unauthorized");
            assertThat(refusal(good.toBuilder()
                            .setCertificateDer(ByteString.copyFromUtf8("x"))
                            .build()))
                    .isEqualTo("unauthorized");
            assertThat(refusal(good.toBuilder()
                            .setCertificateDer(node.identity().getCaDer(0))
                            .build()))
                    .as("the authority's own certificate")
                    .isEqualTo("unauthorized");
            assertThat(refusal(request(node, TestRequests.keyPair("secp384r1"))))
                    .isEqualTo("invalid_argument");
            assertThat(refusal(request(node, node.pair()))).as("the same key").isEqualTo("invalid_argument");
            assertThat(refusal(RenewRequest.getDefaultInstance())).isEqualTo("unauthorized");
            // None of it was appended.
            assertThat(server.operator()
                            .get("/v1/cluster/events?type=node.certificate_renewed")
                            .json()
                            .path("items"))
                    .isEmpty();
            renew(good);
        }
    }

    /** Of concurrent requests with one certificate and different keys, exactly one succeeds. */
    @Test
    void onlyOneOfManyAtOnce() throws InterruptedException, ExecutionException {
        try (TestMember node = TestMember.enrolled(server, "node", "n1");
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            server.advance(DUE);
            List<Callable<String>> calls = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                RenewRequest request = request(node, key());
                calls.add(() -> {
                    try {
                        renew(request);
                        return "renewed";
                    } catch (StatusRuntimeException e) {
                        return String.valueOf(
                                Objects.requireNonNull(e.getTrailers()).get(GrpcProblems.CODE));
                    }
                });
            }
            List<String> outcomes = new ArrayList<>();
            for (Future<String> outcome : threads.invokeAll(calls, 60, TimeUnit.SECONDS)) {
                outcomes.add(outcome.get());
            }

            assertThat(outcomes).filteredOn("renewed"::equals).hasSize(1);
            assertThat(outcomes)
                    .allMatch(outcome -> List.of("renewed", "unauthorized", "rate_limited", "concurrent_update")
                            .contains(outcome));
        }
    }

    @Test
    void renewalsAreCounted() {
        try (TestMember node = TestMember.enrolled(server, "node", "n1")) {
            assertThat(refusal(request(node, key()))).isEqualTo("invalid_state");
            server.advance(DUE);
            KeyPair next = key();
            renew(request(node, next));
            renew(request(node, next));
        }

        String metrics = new String(server.operator().get("/metrics").body(), StandardCharsets.UTF_8);
        assertThat(metrics)
                .contains("vt_certificate_renewals_total{kind=\"node\",result=\"invalid_state\"} 1.0")
                .contains("vt_certificate_renewals_total{kind=\"node\",result=\"renewed\"} 1.0")
                .contains("vt_certificate_renewals_total{kind=\"node\",result=\"repeated\"} 1.0");
    }
}
