package dev.vt.control.iam.devicelogin;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a refresh token, keyed by its hash.
 *
 * @param kind {@code refresh}
 * @param family the id of the token of kind {@code cli}
 * @param subject the user's id
 * @param generation starts at 1
 * @param expiresAt RFC 3339
 * @param spentAt when it was exchanged for the next pair, or null
 * @param nonceHash the hash of the nonce of that exchange
 */
@JsonNaming(SnakeCaseStrategy.class)
record RefreshRecord(
        String kind,
        String family,
        String subject,
        int generation,
        String expiresAt,
        @Nullable String spentAt,
        @Nullable String nonceHash) {
    static final String KIND = "refresh";

    private static final Duration RETRY = Duration.ofSeconds(60);
    private static final Duration RACE = Duration.ofSeconds(10);

    /** The outcome of presenting a refresh token. */
    enum Use {
        ROTATE,
        REPEAT,
        RACE,
        REUSE,
        EXPIRED
    }

    static RefreshRecord fresh(String family, String subject, int generation, Instant expiresAt) {
        return new RefreshRecord(KIND, family, subject, generation, expiresAt.toString(), null, null);
    }

    RefreshRecord spent(Instant at, String hashOfNonce) {
        return new RefreshRecord(kind, family, subject, generation, expiresAt, at.toString(), hashOfNonce);
    }

    /**
     * Distinguishes a retry by the same client, a concurrent refresh by another process, and later reuse of a stolen
     * token. Pure.
     */
    Use use(Instant now, String hashOfNonce) {
        if (spentAt == null) {
            return now.isBefore(Instant.parse(expiresAt)) ? Use.ROTATE : Use.EXPIRED;
        }
        Duration since = Duration.between(Instant.parse(spentAt), now);
        if (hashOfNonce.equals(nonceHash)) {
            return since.compareTo(RETRY) <= 0 ? Use.REPEAT : Use.REUSE;
        }
        return since.compareTo(RACE) <= 0 ? Use.RACE : Use.REUSE;
    }
}
