package dev.vt.api.edge;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;

/**
 * All certificates and pending ACME challenges of HTTP routes; each document replaces the previous one. It holds private keys, so
 * it is sent and stored apart from the routing table.
 *
 * @param revision id of the last event that this document reflects; the edge acknowledges it once it serves the content
 */
@JsonNaming(SnakeCaseStrategy.class)
public record EdgeCertificates(long revision, List<Certificate> certificates, List<Challenge> challenges) {
    public EdgeCertificates {
        certificates = List.copyOf(certificates);
        challenges = List.copyOf(challenges);
    }

    /**
     * A certificate with its private key.
     *
     * @param hostname the exact name of a route, even if the certificate is a wildcard
     * @param chainPem the leaf first
     * @param keyPem PKCS #8, not encrypted
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Certificate(String hostname, String chainPem, String keyPem) {
        @Override
        public String toString() {
            return "Certificate[" + hostname + "]";
        }
    }

    /** The answer to {@code http://HOSTNAME/.well-known/acme-challenge/TOKEN}. */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Challenge(String hostname, String token, String keyAuthorization) {}
}
