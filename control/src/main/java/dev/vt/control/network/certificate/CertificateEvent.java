package dev.vt.control.network.certificate;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** The events of a certificate. Each record is also the payload of its event. */
sealed interface CertificateEvent {
    EventCodec<CertificateEvent> CODEC = EventCodec.of(CertificateEvent.class, "certificate");

    enum Source {
        ACME,
        CLUSTER_CA,
        UPLOADED;

        @JsonValue
        String wire() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    enum Reason {
        /** The CA could not confirm that the hostname leads to an edge. */
        VALIDATION_FAILED,
        RATE_LIMITED,
        /** The CA refused the account or the order, or did not complete it. */
        CA_REJECTED,
        CA_UNREACHABLE,
        /** An edge did not acknowledge the challenge, so validation was not requested. */
        EDGE_NOT_READY;

        @JsonValue
        String wire() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @EventType("certificate.created")
    record Created(@Text(max = 253) String hostname) implements CertificateEvent {}

    /** Like {@link Created}, for the certificate of the app domain, which has no owner and no route. */
    @EventType("certificate.wildcard_created")
    record WildcardCreated(@Text(max = 253) String hostname) implements CertificateEvent {}

    /**
     * @param origin the ACME directory, or the fingerprint of the cluster's CA; empty for an upload
     * @param fingerprint SHA-256 of the leaf certificate
     */
    @EventType("certificate.issued")
    record Issued(
            Source source,
            @Text(max = 512) String origin,
            @Text(max = 1000) String issuer,
            @Text(max = 1000) String serial,
            @Text(max = 64) String fingerprint,
            @Text(max = 40) Instant notBefore,
            @Text(max = 40) Instant notAfter)
            implements CertificateEvent {
        static Issued of(Source source, String origin, X509Certificate leaf) {
            String issuer = leaf.getIssuerX500Principal().toString();
            return new Issued(
                    source,
                    origin,
                    shortened(issuer),
                    shortened(leaf.getSerialNumber().toString(16)),
                    CertificateAuthority.fingerprint(leaf),
                    leaf.getNotBefore().toInstant(),
                    leaf.getNotAfter().toInstant());
        }
    }

    /** The response to a challenge, which edges serve to any client. For DNS-01, the token is empty and the response is the TXT value. */
    @EventType("certificate.challenge_published")
    record ChallengePublished(
            @Text(max = 256) String token, @Text(max = 512) String keyAuthorization) implements CertificateEvent {}

    /** @param settings identifies the ACME configuration of the attempt; with another one the backoff does not apply */
    @EventType("certificate.attempt_failed")
    record AttemptFailed(
            Reason reason,
            @Text(max = 1000) String detail,
            @Text(max = 64) String settings,
            @Text(max = 40) Instant retryAt)
            implements CertificateEvent {
        public AttemptFailed {
            detail = shortened(detail);
        }
    }

    /** @param correct whether the addresses, or the delegation of the cluster's wildcard, were right as far as this server could tell */
    @EventType("certificate.dns_checked")
    record DnsChecked(@Size(max = 32) List<@Text(max = 64) String> addresses, boolean correct)
            implements CertificateEvent {
        public DnsChecked {
            addresses = List.copyOf(addresses);
        }
    }

    /** Also returns an uploaded certificate to automatic management. */
    @EventType("certificate.renewal_requested")
    record RenewalRequested() implements CertificateEvent {}

    /** The certificate and its key were removed from the edges. */
    @EventType("certificate.withdrawn")
    record Withdrawn() implements CertificateEvent {}

    @EventType("certificate.deleted")
    record Deleted() implements CertificateEvent {}

    /** Text from a CA or an upload: one line that fits the event schemas. */
    private static String shortened(String text) {
        String line = text.replaceAll("[\\p{Cntrl}\\s]+", " ").strip();
        return line.codePoints()
                .limit(500)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
