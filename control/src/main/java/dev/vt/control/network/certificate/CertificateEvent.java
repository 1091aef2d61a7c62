package dev.vt.control.network.certificate;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.vt.control.crypto.ca.CertificateAuthority;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** The events of a certificate. Each record is also the payload of its event. */
sealed interface CertificateEvent {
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

    record Created(String hostname) implements CertificateEvent {}

    /**
     * @param origin the ACME directory, or the fingerprint of the cluster's CA; empty for an upload
     * @param fingerprint SHA-256 of the leaf certificate
     */
    record Issued(
            Source source,
            String origin,
            String issuer,
            String serial,
            String fingerprint,
            Instant notBefore,
            Instant notAfter)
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

    /** The response to an HTTP-01 challenge, which edges serve to any client. */
    record ChallengePublished(String token, String keyAuthorization) implements CertificateEvent {}

    /** @param settings identifies the ACME configuration of the attempt; with another one the backoff does not apply */
    record AttemptFailed(Reason reason, String detail, String settings, Instant retryAt) implements CertificateEvent {
        public AttemptFailed {
            detail = shortened(detail);
        }
    }

    /** @param correct whether the addresses were right as far as this server could tell */
    record DnsChecked(List<String> addresses, boolean correct) implements CertificateEvent {
        public DnsChecked {
            addresses = List.copyOf(addresses);
        }
    }

    /** Also returns an uploaded certificate to automatic management. */
    record RenewalRequested() implements CertificateEvent {}

    /** The certificate and its key were removed from the edges. */
    record Withdrawn() implements CertificateEvent {}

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
