package dev.vt.api.edge;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;

/**
 * All certificates and pending ACME challenges of HTTP routes; each document replaces the previous one. It holds private keys, so
 * it is sent and stored apart from the routing table.
 *
 * @param revision id of the last event that this document reflects; the edge acknowledges it once it serves the content
 * @param zones absent if the cluster orders no wildcard certificate
 */
@JsonNaming(SnakeCaseStrategy.class)
public record EdgeCertificates(
        long revision,
        List<Certificate> certificates,
        List<Challenge> challenges,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Zone> zones) {
    public EdgeCertificates {
        certificates = List.copyOf(certificates);
        challenges = List.copyOf(challenges);
        zones = List.copyOf(zones);
    }

    public EdgeCertificates(long revision, List<Certificate> certificates, List<Challenge> challenges) {
        this(revision, certificates, challenges, List.of());
    }

    /**
     * A certificate with its private key.
     *
     * @param hostname the name of a route, or a wildcard for all names below it that have no entry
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

    /**
     * A name that is delegated to the edges, which answer DNS queries for it (DNS-01).
     *
     * @param name such as {@code _acme-challenge.apps.example.com}
     * @param nameServer the target of its NS record
     * @param texts the values of its TXT records
     * @param addresses those of all edges; each edge listens on its own
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Zone(String name, String nameServer, List<String> texts, List<String> addresses) {
        /** The condition in the heartbeat of an edge that cannot listen. */
        public static final String PORT_UNAVAILABLE = "dns_port_unavailable";

        public Zone {
            texts = List.copyOf(texts);
            addresses = List.copyOf(addresses);
        }
    }
}
