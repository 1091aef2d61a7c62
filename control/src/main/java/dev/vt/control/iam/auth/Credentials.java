package dev.vt.control.iam.auth;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;

/**
 * The {@code credential} side records, which map the SHA-256 of a secret to the token that it belongs to.
 *
 * <pre>
 * kind       credential                           fields
 * token      personal token                       token_id
 * access     access token of a sign-in            token_id, expires_at
 * session    console session                      token_id, authenticated_at, idle_until
 * principal  access token of a service principal  principal_id, token_id, scopes, expires_at
 * </pre>
 *
 * <p>Other features use the same record kind with their own keys, such as {@code password:<user>} for passwords and
 * {@code totp:<user>} for authenticators.
 */
public final class Credentials {
    /** The kind of side record. */
    public static final String KIND = "credential";

    /** The syntax of an expiry time (RFC 3339, UTC), for event schemas. */
    public static final String EXPIRY_PATTERN = "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,9})?Z$";

    public static final String TOKEN = "token";
    public static final String ACCESS = "access";
    public static final String SESSION = "session";
    public static final String PRINCIPAL = "principal";

    private Credentials() {}

    /**
     * Returns the operation that stores a credential.
     *
     * @param retainUntil see {@link CredentialRetention}
     */
    public static SideOperation store(String secret, ObjectNode content, Instant retainUntil) {
        return new SideOperation.Put(KIND, TokenSecrets.hash(secret), Json.bytes(content), retainUntil);
    }

    public static ObjectNode token(String tokenId, String subject, Instant expiresAt) {
        return Json.object()
                .put("kind", TOKEN)
                .put("token_id", tokenId)
                .put("subject", subject)
                .put("expires_at", expiresAt.toString());
    }

    public static ObjectNode access(String tokenId, Instant expiresAt) {
        return Json.object().put("kind", ACCESS).put("token_id", tokenId).put("expires_at", expiresAt.toString());
    }

    public static ObjectNode principal(String principalId, String tokenId, Set<String> scopes, Instant expiresAt) {
        ObjectNode out = Json.object()
                .put("kind", PRINCIPAL)
                .put("principal_id", principalId)
                .put("token_id", tokenId)
                .put("expires_at", expiresAt.toString());
        ArrayNode list = out.putArray("scopes");
        new TreeSet<>(scopes).forEach(list::add);
        return out;
    }

    public static ObjectNode session(String tokenId, Instant authenticatedAt, Instant idleUntil) {
        return Json.object()
                .put("kind", SESSION)
                .put("token_id", tokenId)
                .put("authenticated_at", authenticatedAt.toString())
                .put("idle_until", idleUntil.toString());
    }

    /**
     * Records that an access token of a service principal was revoked. Exec sessions know their token by id only, and outlive
     * its record; the marker is retained for longer than any session lasts.
     */
    public static SideOperation revocation(String tokenId, Instant now) {
        return new SideOperation.Put(
                KIND,
                revocationKey(tokenId),
                Json.bytes(Json.object().put("kind", "revocation")),
                now.plus(Duration.ofDays(2)));
    }

    static String revocationKey(String tokenId) {
        return "revoked/" + tokenId;
    }
}
