package dev.vt.control.iam.user;

import org.jspecify.annotations.Nullable;

/** The events of a user. */
sealed interface UserEvent {
    /**
     * A user was created.
     *
     * @param via {@code bootstrap}, {@code invite} or {@code operator}
     */
    record Created(String email, @Nullable String displayName, boolean operator, String via) implements UserEvent {}

    /** The profile was updated. Null fields are unchanged; at least one field is set. */
    record Updated(@Nullable String email, @Nullable String displayName) implements UserEvent {}

    /**
     * An invitation was issued.
     *
     * @param expiresAt RFC 3339
     */
    record Invited(String email, String expiresAt) implements UserEvent {}

    record OperatorSet(boolean operator) implements UserEvent {}

    record Disabled(String reason) implements UserEvent {}

    record Enabled() implements UserEvent {}

    /**
     * A credential was set or removed.
     *
     * @param kind {@code password}, {@code totp} or {@code recovery}
     */
    record CredentialChanged(String kind, String credentialId) implements UserEvent {}
}
