package dev.vt.control.iam.token;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a token. The token's user is the actor of the creation event. */
sealed interface TokenEvent {
    /**
     * A token was created.
     *
     * @param kind {@code cli}, {@code console} or {@code personal}
     */
    record Created(
            String kind,
            String name,
            List<String> scopes,
            @Nullable String resource,
            Instant expiresAt) implements TokenEvent {
        public Created {
            scopes = scopes.stream().sorted().toList();
        }
    }

    record Revoked(String reason) implements TokenEvent {}
}
