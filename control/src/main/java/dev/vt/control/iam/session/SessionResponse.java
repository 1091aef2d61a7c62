package dev.vt.control.iam.session;

import java.time.Instant;

/** The body of a response that sets the session cookie. */
public record SessionResponse(String userId, String email, String csrfToken, Instant expiresAt) {
    @Override
    public String toString() {
        return "SessionResponse[" + userId + "]";
    }
}
