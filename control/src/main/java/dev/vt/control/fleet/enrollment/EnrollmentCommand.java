package dev.vt.control.fleet.enrollment;

import java.time.Instant;
import java.util.Map;

/** The commands that an enrollment token accepts. */
sealed interface EnrollmentCommand {
    record Create(MemberKind kind, Instant expiresAt, Map<String, String> labels) implements EnrollmentCommand {
        public Create {
            labels = Map.copyOf(labels);
        }
    }

    /** @param byId the new member, or the existing member whose key was presented again */
    record Consume(MemberKind kind, String byId) implements EnrollmentCommand {}

    record Revoke() implements EnrollmentCommand {}
}
