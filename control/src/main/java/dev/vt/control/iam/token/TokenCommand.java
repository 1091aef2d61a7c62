package dev.vt.control.iam.token;

import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The commands on a token. */
sealed interface TokenCommand {
    record Create(String name, Set<String> scopes, @Nullable String resource, Instant expiresAt)
            implements TokenCommand {
        public Create {
            scopes = Set.copyOf(scopes);
        }
    }

    record Revoke() implements TokenCommand {}
}
