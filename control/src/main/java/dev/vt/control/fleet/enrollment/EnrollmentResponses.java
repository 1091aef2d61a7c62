package dev.vt.control.fleet.enrollment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.crypto.ca.InvalidRequestException;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores enrollment responses together with the consumption of the token. A machine that crashed or missed the response
 * repeats its request with the same token and key, and receives the same response. The token alone is not enough.
 * Thread-safe.
 */
final class EnrollmentResponses {
    private static final String KIND = "enrollment_answer";
    /** Matches the time that an enrolled node or edge has to connect. */
    private static final Duration RETENTION = Duration.ofHours(1);

    record Response(
            String id,
            X509Certificate certificate,
            @Nullable String overlayIpv6) {}

    private final StateReader state;

    EnrollmentResponses(StateReader state) {
        this.state = state;
    }

    void store(Draft draft, EnrollmentToken token, Response response) {
        try {
            ObjectNode content = Json.object()
                    .put("id", response.id())
                    .put("certificate", response.certificate().getEncoded())
                    .put("overlay_ipv6", response.overlayIpv6());
            draft.side(new SideOperation.Put(
                    KIND, token.row().id(), Json.bytes(content), draft.now().plus(RETENTION)));
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode a newly issued certificate", e);
        }
    }

    /** @param certificateRequest the caller's request, whose signature proves possession of the key */
    Optional<Response> find(EnrollmentToken token, byte[] certificateRequest) {
        return state.side(KIND, token.row().id())
                .map(record -> read(Json.parse(record.content())))
                .filter(response -> isFor(response.certificate().getPublicKey(), certificateRequest));
    }

    private static boolean isFor(PublicKey key, byte[] certificateRequest) {
        try {
            return CertificateAuthority.requestedKey(certificateRequest).equals(key);
        } catch (InvalidRequestException e) {
            // Do not reveal to the holder of a used token what else is wrong with the request.
            return false;
        }
    }

    private static Response read(JsonNode content) {
        try {
            return new Response(
                    content.required("id").textValue(),
                    (X509Certificate) CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(
                                    content.required("certificate").binaryValue())),
                    content.path("overlay_ipv6").textValue());
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot read a stored enrollment response", e);
        }
    }
}
