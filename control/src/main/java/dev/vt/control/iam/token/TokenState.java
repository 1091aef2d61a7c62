package dev.vt.control.iam.token;

/** The state of a token. */
sealed interface TokenState {
    record Absent() implements TokenState {}

    record Live() implements TokenState {}

    record Revoked() implements TokenState {}
}
