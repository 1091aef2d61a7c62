package dev.vt.control.fleet.enrollment;

import java.time.Instant;

/** The state of an enrollment token. */
sealed interface EnrollmentState {
    record Absent() implements EnrollmentState {}

    record Open(MemberKind kind, Instant expiresAt) implements EnrollmentState {}

    record Consumed(String byId) implements EnrollmentState {}

    record Revoked() implements EnrollmentState {}
}
