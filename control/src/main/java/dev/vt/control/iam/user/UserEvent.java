package dev.vt.control.iam.user;

import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.control.iam.auth.Credentials;
import org.jspecify.annotations.Nullable;

/** The events of a user. */
sealed interface UserEvent {
    EventCodec<UserEvent> CODEC = EventCodec.of(UserEvent.class, "user");

    @EventType("user.created")
    record Created(
            @Text(min = 3, max = 254) String email,
            @Text(max = 200) @Nullable String displayName,
            boolean operator,
            @OneOf({"bootstrap", "invite", "operator"}) String via)
            implements UserEvent {}

    /** Null components are unchanged; at least one is set. */
    @EventType("user.updated")
    record Updated(
            @Text(min = 3, max = 254) @Nullable String email,
            @Text(max = 200) @Nullable String displayName) implements UserEvent {}

    @EventType("user.invited")
    record Invited(
            @Text(min = 3, max = 254) String email,
            @Text(pattern = Credentials.EXPIRY_PATTERN) String expiresAt) implements UserEvent {}

    @EventType("user.operator_set")
    record OperatorSet(boolean operator) implements UserEvent {}

    @EventType("user.disabled")
    record Disabled(@Text(max = 200) @Nullable String reason) implements UserEvent {}

    /** @param reason allowed by the schema, but never set by the API */
    @EventType("user.enabled")
    record Enabled(@Text(max = 200) @Nullable String reason) implements UserEvent {}

    /** A credential was set or removed. */
    @EventType("user.credential_changed")
    record CredentialChanged(
            @OneOf({"password", "totp", "recovery"}) String kind,
            @Text(max = 64) String credentialId) implements UserEvent {}
}
