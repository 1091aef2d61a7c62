package dev.vt.control.crypto.ca;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.vt.control.framework.json.Schema.Text;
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
public record RenewedCertificate(
        @Text(max = 80) String fingerprint,
        @Text(max = 32) Instant notAfter,

        @JsonProperty("previous_fingerprint") @Text(max = 80)
        String previous,

        @Text(max = 32) Instant previousUntil) {
    /** The columns that a view of nodes or edges needs in addition to {@code cert_fingerprint}. */
    public static final List<String> COLUMNS = List.of(
            "cert_not_after text COLLATE \"C\"",
            "cert_previous text COLLATE \"C\"",
            "cert_previous_until text COLLATE \"C\"");

    /** Sets the certificate columns in the member's view row. */
    public void write(Map<String, @Nullable Object> row) {
        row.put("cert_fingerprint", fingerprint);
        row.put("cert_not_after", notAfter.toString());
        row.put("cert_previous", previous);
        row.put("cert_previous_until", previousUntil.toString());
    }
}
