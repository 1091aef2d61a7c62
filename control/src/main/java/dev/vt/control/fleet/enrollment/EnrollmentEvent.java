package dev.vt.control.fleet.enrollment;

import java.time.Instant;
import java.util.Map;

/** The events of an enrollment token. */
sealed interface EnrollmentEvent {
    record Created(MemberKind kind, Instant expiresAt, Map<String, String> labels) implements EnrollmentEvent {
        public Created {
            labels = Map.copyOf(labels);
        }
    }

    record Consumed(String byId) implements EnrollmentEvent {}

    /** @param reason {@code operator} or {@code expired} */
    record Revoked(String reason) implements EnrollmentEvent {}
}
