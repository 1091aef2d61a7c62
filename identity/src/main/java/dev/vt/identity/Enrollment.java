package dev.vt.identity;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.EnrollRequest;
import dev.vt.api.proto.EnrollResponse;
import dev.vt.api.proto.EnrollmentGrpc;
import dev.vt.api.proto.RenewRequest;
import dev.vt.api.proto.RenewResponse;
import dev.vt.kernel.IoErrors;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/** Requests certificates from servers: the first with a single-use token, later ones with the previous certificate. */
public final class Enrollment {
    /** How often a joining machine tries each exchange with the server. */
    static final int MAX_ATTEMPTS = 4;

    private static final long DEADLINE_SECONDS = 30;

    private Enrollment() {}

    /**
     * The result of an enrollment: the files to save, in PEM format.
     *
     * @param answer the server's response, with the assigned ids
     */
    public record Enrolled(EnrollResponse answer, byte[] key, byte[] certificate, byte[] authorities) {
        @Override
        public String toString() {
            return "Enrolled[" + answer.getId() + "]";
        }
    }

    /**
     * Generates a key, which never leaves this machine, and exchanges the token for a certificate. An interrupted
     * enrollment can be repeated with the same token until {@link MemberFiles#enrolled} is called.
     *
     * @param files in an existing directory
     * @param authority the CA certificate that the server is verified against before the token is sent
     * @param request complete except for the certificate request
     * @throws EnrollmentException if the server rejects the request or is unreachable
     */
    public static Enrolled enroll(
            MemberFiles files, ServerAddress server, Path authority, EnrollRequest.Builder request) throws IOException {
        KeyPair pair = files.enrollingKeyPair();
        try {
            request.setCsrDer(ByteString.copyFrom(
                    new JcaPKCS10CertificationRequestBuilder(new X500Principal("CN=member"), pair.getPublic())
                            .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate()))
                            .getEncoded()));
        } catch (OperatorCreationException e) {
            throw new EnrollmentException("cannot sign the certificate request", e);
        }
        EnrollResponse answer = ask(server, authority, request.build());
        ByteArrayOutputStream authorities = new ByteArrayOutputStream();
        for (ByteString each : answer.getCaDerList()) {
            authorities.writeBytes(pem("CERTIFICATE", each.toByteArray()));
        }
        return new Enrolled(
                answer,
                pem("PRIVATE KEY", pair.getPrivate().getEncoded()),
                pem("CERTIFICATE", answer.getCertificateDer().toByteArray()),
                authorities.size() == 0 ? Files.readAllBytes(authority) : authorities.toByteArray());
    }

    private static EnrollResponse ask(ServerAddress server, Path authority, EnrollRequest request) throws IOException {
        try {
            return askRepeatedly(server, authority, request);
        } catch (StatusRuntimeException e) {
            if (e.getCause() instanceof IOException connection) {
                throw new EnrollmentException(
                        "cannot connect to " + server + ": " + IoErrors.describe(connection)
                                + "; check the server's gRPC address and the CA",
                        e);
            }
            String reason = e.getStatus().getDescription();
            throw new EnrollmentException(
                    "the server did not enroll this " + request.getKind() + ": "
                            + (reason == null ? e.getStatus().getCode().name() : reason),
                    e);
        }
    }

    /** On a slow machine, the first call loads gRPC for longer than its deadline or the server's handshake timeout. */
    private static EnrollResponse askRepeatedly(ServerAddress server, Path authority, EnrollRequest request)
            throws IOException {
        for (int attempt = 1; ; attempt++) {
            ManagedChannel channel = ServerChannels.anonymous(server, authority);
            try {
                return EnrollmentGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                        .enroll(request);
            } catch (StatusRuntimeException e) {
                Status.Code code = e.getStatus().getCode();
                // A status with a cause comes from this machine's transport, not from the server.
                boolean interrupted = code == Status.Code.UNAVAILABLE
                        || code == Status.Code.DEADLINE_EXCEEDED
                        || e.getCause() != null;
                if (!interrupted || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            } finally {
                channel.shutdownNow();
            }
        }
    }

    /**
     * Asks each server in turn to renew the certificate.
     *
     * @throws RenewalException with the last server's error
     */
    public static RenewResponse renew(List<ServerAddress> servers, TrustedAuthorities authorities, RenewRequest request)
            throws RenewalException {
        String reason = "no server is configured";
        for (ServerAddress server : servers) {
            try {
                ManagedChannel channel = ServerChannels.anonymous(server, authorities);
                try {
                    return EnrollmentGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                            .renew(request);
                } finally {
                    channel.shutdownNow();
                }
            } catch (StatusRuntimeException e) {
                reason = server + ": " + e.getStatus().getCode() + " "
                        + e.getStatus().getDescription();
            } catch (IOException e) {
                throw new RenewalException("cannot set up TLS", e);
            }
        }
        throw new RenewalException(reason, null);
    }

    private static byte[] pem(String label, byte[] der) {
        return MemberFiles.text(label, der).getBytes(StandardCharsets.US_ASCII);
    }
}
