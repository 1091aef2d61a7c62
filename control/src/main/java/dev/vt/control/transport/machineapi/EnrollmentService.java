package dev.vt.control.transport.machineapi;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.EnrollRequest;
import dev.vt.api.proto.EnrollResponse;
import dev.vt.api.proto.EnrollmentGrpc;
import dev.vt.api.proto.FetchMasterKeyRequest;
import dev.vt.api.proto.FetchMasterKeyResponse;
import dev.vt.api.proto.RenewRequest;
import dev.vt.api.proto.RenewResponse;
import dev.vt.control.crypto.masterkey.MasterKeyProof;
import dev.vt.control.fleet.enrollment.CertificateRenewer;
import dev.vt.control.fleet.enrollment.Enroller;
import dev.vt.control.fleet.enrollment.EnrollmentRequest;
import dev.vt.control.fleet.enrollment.MasterKeyGrants;
import dev.vt.control.fleet.node.OverlayAddresses;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gRPC service for enrollment and certificate renewal: the only machine service that needs no client certificate.
 * Limits the number of concurrent calls.
 */
final class EnrollmentService extends EnrollmentGrpc.EnrollmentImplBase {
    private static final Logger log = LoggerFactory.getLogger(EnrollmentService.class);
    private static final int MAX_CONCURRENT_CALLS = 4;
    /** How long to wait for a leader. There is briefly none during start-up and failover. */
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final Enroller enroller;
    private final CertificateRenewer renewer;
    private final MasterKeyGrants grants;
    private final EnrollmentForwarder forwarder;
    private final Semaphore slots = new Semaphore(MAX_CONCURRENT_CALLS);

    EnrollmentService(
            Enroller enroller, CertificateRenewer renewer, MasterKeyGrants grants, EnrollmentForwarder forwarder) {
        this.grants = grants;
        this.enroller = enroller;
        this.renewer = renewer;
        this.forwarder = forwarder;
    }

    @Override
    public void enroll(EnrollRequest request, StreamObserver<EnrollResponse> out) {
        answer("enrollment", out, () -> admitted(request));
    }

    private EnrollResponse admitted(EnrollRequest request) throws CertificateEncodingException {
        boolean passedOn = PeerAuthenticator.isPassedOn();
        long deadline = System.nanoTime() + LEADER_TIMEOUT.toNanos();
        while (true) {
            if (passedOn || forwarder.isHere()) {
                try {
                    return response(enroller.enroll(parse(request)));
                } catch (ProblemException e) {
                    if (passedOn || e.problem().code() != ErrorCode.NO_LEADER) {
                        throw e;
                    }
                }
            } else {
                Optional<EnrollResponse> answer = forwarder.elsewhere(request);
                if (answer.isPresent()) {
                    return answer.get();
                }
            }
            if (System.nanoTime() > deadline || Context.current().isCancelled()) {
                throw new ProblemException(Problem.of(ErrorCode.NO_LEADER, "the cluster has no leader; try again"));
            }
            LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
        }
    }

    @Override
    public void renew(RenewRequest request, StreamObserver<RenewResponse> out) {
        answer(
                "renewal",
                out,
                () -> RenewResponse.newBuilder()
                        .setCertificateDer(ByteString.copyFrom(renewer.renew(
                                        request.getCertificateDer().toByteArray(),
                                        request.getCsrDer().toByteArray(),
                                        request.getProof().toByteArray(),
                                        PeerAuthenticator.isLocal())
                                .getEncoded()))
                        .build());
    }

    @Override
    public void fetchMasterKey(FetchMasterKeyRequest request, StreamObserver<FetchMasterKeyResponse> out) {
        answer(
                "master key request",
                out,
                () -> FetchMasterKeyResponse.newBuilder()
                        .setKeyset(ByteString.copyFrom(
                                grants.redeem(request.getToken(), PeerAuthenticator.enrollingAddress())))
                        .build());
    }

    private interface Work<O> {
        O run() throws CertificateEncodingException;
    }

    private <O> void answer(String what, StreamObserver<O> out, Work<O> work) {
        if (!slots.tryAcquire()) {
            out.onError(GrpcProblems.exception(
                    Problem.of(ErrorCode.RATE_LIMITED, "too many concurrent enrollment requests; try again")));
            return;
        }
        try {
            out.onNext(work.run());
            out.onCompleted();
        } catch (ProblemException e) {
            log.info("{} refused code={}", what, e.problem().code().code());
            out.onError(GrpcProblems.exception(e.problem()));
        } catch (StatusRuntimeException e) {
            log.info("{} refused by the leader status={}", what, e.getStatus().getCode());
            out.onError(e);
        } catch (RuntimeException | CertificateEncodingException e) {
            log.error("{} failed", what, e);
            out.onError(GrpcProblems.exception(Problem.of(ErrorCode.INTERNAL, "internal server error")));
        } finally {
            slots.release();
        }
    }

    private static EnrollmentRequest parse(EnrollRequest request) {
        return EnrollmentRequest.of(
                request.getKind(),
                request.getToken(),
                request.getName(),
                request.getRegion(),
                request.getCsrDer().toByteArray(),
                request.getInventoryJson().toByteArray(),
                request.getAgentVersion(),
                request.getWireguardPublicKey(),
                request.getAddressesList(),
                request.getLabelsMap(),
                new MasterKeyProof(
                        request.getMasterKeyId(), request.getMasterKeyProof().toByteArray()));
    }

    private static EnrollResponse response(Enroller.Membership member) throws CertificateEncodingException {
        EnrollResponse.Builder out = EnrollResponse.newBuilder()
                .setId(member.id())
                .setClusterId(member.clusterId())
                .setCertificateDer(ByteString.copyFrom(member.certificate().getEncoded()));
        for (X509Certificate authority : member.authorities()) {
            out.addCaDer(ByteString.copyFrom(authority.getEncoded()));
        }
        String overlay = member.overlayIpv6();
        if (overlay != null) {
            out.setOverlayIpv6(overlay).setAddressBlock(OverlayAddresses.block(overlay));
        }
        return out.build();
    }
}
