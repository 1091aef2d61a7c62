package dev.vt.control.iam.user;

/** The state of a user. */
sealed interface UserState {
    record Absent() implements UserState {}

    record Active(Profile profile) implements UserState {}

    record Disabled(Profile profile) implements UserState {}

    /** The attributes common to active and disabled users. */
    record Profile(String email, String displayName, boolean operator) {}
}
