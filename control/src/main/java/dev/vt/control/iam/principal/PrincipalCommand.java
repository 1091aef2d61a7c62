package dev.vt.control.iam.principal;

import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The commands on a service principal. Names have already been validated. */
sealed interface PrincipalCommand {
    record Create(
            String name,
            String clientId,
            Set<String> scopes,
            @Nullable String resource) implements PrincipalCommand {
        public Create {
            scopes = Set.copyOf(scopes);
        }
    }

    record SetScopes(Set<String> scopes, @Nullable String resource) implements PrincipalCommand {
        public SetScopes {
            scopes = Set.copyOf(scopes);
        }
    }

    /**
     * Replaces the client secret.
     *
     * @param overlap how long the previous secret remains valid
     */
    record Rotate(String rotationId, String credentialId, Duration overlap) implements PrincipalCommand {}

    record Delete() implements PrincipalCommand {}
}
