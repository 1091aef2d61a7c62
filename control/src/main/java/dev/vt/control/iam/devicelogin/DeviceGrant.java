package dev.vt.control.iam.devicelogin;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client's request to act for a user.
 *
 * @param userCode {@code XXXX-XXXX}
 * @param clientName the name that the client reports; printable text
 * @param address the client's IP address
 * @param userId the user who approved or denied it, or null
 * @param expiresAt RFC 3339
 */
@JsonNaming(SnakeCaseStrategy.class)
record DeviceGrant(
        String userCode,
        String clientName,
        String address,
        List<String> scopes,
        Status status,
        @Nullable String userId,
        String expiresAt) {
    enum Status {
        PENDING,
        APPROVED,
        DENIED
    }

    DeviceGrant {
        scopes = List.copyOf(scopes);
    }

    boolean expired(Instant now) {
        return !now.isBefore(Instant.parse(expiresAt));
    }

    DeviceGrant decided(Status decision, String user) {
        return new DeviceGrant(userCode, clientName, address, scopes, decision, user, expiresAt);
    }
}
