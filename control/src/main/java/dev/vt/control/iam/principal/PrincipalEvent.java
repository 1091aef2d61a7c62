package dev.vt.control.iam.principal;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a service principal. */
sealed interface PrincipalEvent {
    record Created(
            String name,
            String clientId,
            List<String> scopes,
            @Nullable String resource) implements PrincipalEvent {
        public Created {
            scopes = scopes.stream().sorted().toList();
        }
    }

    record ScopesUpdated(List<String> scopes, @Nullable String resource) implements PrincipalEvent {
        public ScopesUpdated {
            scopes = scopes.stream().sorted().toList();
        }
    }

    /**
     * The client secret was replaced.
     *
     * @param overlapUntil when the previous secret expires (RFC 3339), or null if immediately
     */
    record SecretRotated(
            String rotationId,
            String credentialId,
            @Nullable String overlapUntil) implements PrincipalEvent {}

    record Deleted() implements PrincipalEvent {}
}
