package dev.vt.control.iam.sso;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.time.Instant;

/** The events of an identity. A recheck that changes nothing has none. */
sealed interface SsoIdentityEvent {
    EventCodec<SsoIdentityEvent> CODEC = EventCodec.of(SsoIdentityEvent.class, "sso_identity");
    int MAX_REASON = 300;

    @EventType("sso_identity.created")
    record Created(
            @Schema.Id("idp") String providerId,
            @Name String provider,
            @Text(max = 255) String subject,
            @Schema.Id("usr") String userId,
            @Text(max = 254) String email,
            boolean secondFactor)
            implements SsoIdentityEvent {}

    /** The identity is active again, or its use of a second factor changed. */
    @EventType("sso_identity.confirmed")
    record Confirmed(boolean secondFactor) implements SsoIdentityEvent {}

    @EventType("sso_identity.suspended")
    record Suspended(
            SsoIdentity.Status status,
            @Text(max = MAX_REASON) String reason,
            Instant at) implements SsoIdentityEvent {}

    @EventType("sso_identity.deleted")
    record Deleted() implements SsoIdentityEvent {}
}
