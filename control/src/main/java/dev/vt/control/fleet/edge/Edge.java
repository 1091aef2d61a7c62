package dev.vt.control.fleet.edge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.crypto.ca.KnownCertificate;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.kernel.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of the {@code edges} view.
 *
 * @param state {@code enrolled}, {@code active}, {@code draining}, {@code disabled} or {@code revoked}
 * @param region empty if the edge has none
 * @param addresses the addresses that clients connect to
 * @param rejectedReason why the edge rejected its latest routing table; cleared when it accepts one
 */
public record Edge(
        AggregateRow row,
        String name,
        String state,
        String region,
        JsonNode addresses,
        KnownCertificate certificate,
        @Nullable String rejectedReason) {
    static Edge of(ResultSet row) throws SQLException {
        return new Edge(
                AggregateRow.of(row),
                row.getString("name"),
                row.getString("state"),
                row.getString("region"),
                Json.parse(row.getString("addresses")),
                KnownCertificate.of(row),
                row.getString("rejected_reason"));
    }

    public String id() {
        return row.id();
    }

    public AggregateKey key() {
        return key(row.id());
    }

    static AggregateKey key(String id) {
        return new AggregateKey("edge", id);
    }

    public boolean isRevoked() {
        return state.equals(EdgeState.Admission.REVOKED.wire());
    }

    /** Whether the edge has enrolled but has never connected. */
    boolean isAwaited() {
        return state.equals(EdgeState.Admission.ENROLLED.wire());
    }

    /** Whether the edge accepts new clients. */
    public boolean serves() {
        return state.equals(EdgeState.Admission.ACTIVE.wire());
    }

    /** Whether the edge serves only until its clients have moved to other edges. */
    public boolean isDraining() {
        return state.equals(EdgeState.Admission.DRAINING.wire());
    }

    EdgeState status() {
        return new EdgeState.Member(EdgeState.Admission.of(state));
    }

    ObjectNode json() {
        ObjectNode out = row.json().put("name", name).put("state", state);
        out.set("addresses", addresses);
        if (!region.isEmpty()) {
            out.put("region", region);
        }
        Instant notAfter = certificate.notAfter();
        out.put("cert_fingerprint", certificate.fingerprint());
        out.put("cert_not_after", notAfter == null ? null : notAfter.toString());
        return out.put("rejected_reason", rejectedReason);
    }
}
