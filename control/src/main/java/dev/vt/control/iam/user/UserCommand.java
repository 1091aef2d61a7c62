package dev.vt.control.iam.user;

import java.time.Instant;

/** The commands on a user. Email addresses have already been validated. */
sealed interface UserCommand {
    record Create(String email, String displayName, boolean operator) implements UserCommand {}

    record Update(String email, String displayName) implements UserCommand {}

    record Invite(Instant expiresAt) implements UserCommand {}

    record SetOperator(boolean operator) implements UserCommand {}

    record Disable(String reason) implements UserCommand {}

    record Enable() implements UserCommand {}

    /** Enables the user and makes them an operator, after they present a recovery code. */
    record Recover(String credentialId) implements UserCommand {}
}
