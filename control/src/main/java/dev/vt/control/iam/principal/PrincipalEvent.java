package dev.vt.control.iam.principal;

import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.Scopes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a service principal. */
sealed interface PrincipalEvent {
    EventCodec<PrincipalEvent> CODEC = EventCodec.of(PrincipalEvent.class, "service_principal");

    @EventType("service_principal.created")
    record Created(
            @Name String name,
            @Text(max = 64) String clientId,
            @Size(max = 100) List<@Text(pattern = Scopes.PATTERN) String> scopes,
            @Text(max = 64) @Nullable String resource)
            implements PrincipalEvent {
        public Created {
            scopes = scopes.stream().sorted().toList();
        }
    }

    @EventType("service_principal.scopes_updated")
    record ScopesUpdated(
            @Size(max = 100) List<@Text(pattern = Scopes.PATTERN) String> scopes,
            @Text(max = 64) @Nullable String resource)
            implements PrincipalEvent {
        public ScopesUpdated {
            scopes = scopes.stream().sorted().toList();
        }
    }

    /** @param overlapUntil when the previous secret expires, or null if immediately */
    @EventType("service_principal.secret_rotated")
    record SecretRotated(
            @Text(max = 64) String rotationId,
            @Text(max = 64) String credentialId,

            @Text(pattern = Credentials.EXPIRY_PATTERN) @Nullable
            String overlapUntil)
            implements PrincipalEvent {}

    @EventType("service_principal.deleted")
    record Deleted() implements PrincipalEvent {}
}
