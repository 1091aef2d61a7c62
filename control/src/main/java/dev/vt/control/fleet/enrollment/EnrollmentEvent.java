package dev.vt.control.fleet.enrollment;

import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.time.Instant;
import java.util.Map;

/** The events of an enrollment token. */
sealed interface EnrollmentEvent {
    EventCodec<EnrollmentEvent> CODEC = EventCodec.of(EnrollmentEvent.class, "enrollment_token");

    @EventType("enrollment_token.created")
    record Created(
            MemberKind kind,

            @Text(pattern = "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,9})?Z$")
            Instant expiresAt,

            @OmitEmpty Map<String, @Text(max = 128) String> labels)
            implements EnrollmentEvent {
        public Created {
            labels = Map.copyOf(labels);
        }
    }

    @EventType("enrollment_token.consumed")
    record Consumed(@Text(max = 64) String byId) implements EnrollmentEvent {}

    @EventType("enrollment_token.revoked")
    record Revoked(@OneOf({"operator", "expired"}) String reason) implements EnrollmentEvent {}
}
