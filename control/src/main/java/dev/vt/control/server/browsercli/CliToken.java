package dev.vt.control.server.browsercli;

import java.time.Instant;

/**
 * The token of a session.
 *
 * @param consoleTokenId the token of the console session that started it; the session ends when either is revoked
 */
record CliToken(String id, String secret, String userId, String consoleTokenId, Instant expiresAt) {
    @Override
    public String toString() {
        return "CliToken[" + id + "]";
    }
}
