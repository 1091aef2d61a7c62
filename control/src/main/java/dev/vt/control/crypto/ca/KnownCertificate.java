package dev.vt.control.crypto.ca;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The certificates that currently identify a node or edge. There is no revocation list: a certificate is revoked when
 * this row no longer names it.
 *
 * @param fingerprint the fingerprint of the current certificate
 * @param notAfter when the current certificate expires; null if it was never renewed
 * @param previous the fingerprint of the previous certificate, or null
 */
public record KnownCertificate(
        String fingerprint,
        @Nullable Instant notAfter,
        @Nullable String previous,
        @Nullable Instant previousUntil) {
    /** Reads the {@code cert_…} columns. */
    public static KnownCertificate of(ResultSet row) throws SQLException {
        return new KnownCertificate(
                row.getString("cert_fingerprint"),
                time(row.getString("cert_not_after")),
                row.getString("cert_previous"),
                time(row.getString("cert_previous_until")));
    }

    private static @Nullable Instant time(@Nullable String text) {
        return text == null ? null : Instant.parse(text);
    }

    /** Returns whether a certificate with this fingerprint identifies the member. */
    public boolean accepts(String presented, Instant now) {
        return presented.equals(fingerprint)
                || presented.equals(previous) && previousUntil != null && now.isBefore(previousUntil);
    }
}
