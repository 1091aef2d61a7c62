package dev.vt.control.crypto.ca;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The event payload of a certificate renewal.
 *
 * @param fingerprint the fingerprint of the new certificate
 * @param notAfter when the new certificate expires
 * @param previous the fingerprint of the previous certificate
 * @param previousUntil until when the previous certificate is still accepted
 */
public record RenewedCertificate(String fingerprint, Instant notAfter, String previous, Instant previousUntil) {
    /** The columns that a view of nodes or edges needs in addition to {@code cert_fingerprint}. */
    public static final List<String> COLUMNS = List.of(
            "cert_not_after text COLLATE \"C\"",
            "cert_previous text COLLATE \"C\"",
            "cert_previous_until text COLLATE \"C\"");

    public static RenewedCertificate parse(JsonNode payload) {
        return new RenewedCertificate(
                payload.path("fingerprint").asText(),
                Instant.parse(payload.path("not_after").asText()),
                payload.path("previous_fingerprint").asText(),
                Instant.parse(payload.path("previous_until").asText()));
    }

    public void write(ObjectNode payload) {
        payload.put("fingerprint", fingerprint)
                .put("not_after", notAfter.toString())
                .put("previous_fingerprint", previous)
                .put("previous_until", previousUntil.toString());
    }

    /** Sets the certificate columns in the member's view row. */
    public void write(Map<String, @Nullable Object> row) {
        row.put("cert_fingerprint", fingerprint);
        row.put("cert_not_after", notAfter.toString());
        row.put("cert_previous", previous);
        row.put("cert_previous_until", previousUntil.toString());
    }
}
