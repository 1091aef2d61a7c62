package dev.vt.control.apps.env;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import org.jspecify.annotations.Nullable;

/** The events of an environment that this package writes. */
sealed interface EnvEvent {
    EventCodec<EnvEvent> CODEC = EventCodec.of(EnvEvent.class, "env");

    @EventType("env.created")
    record Created(
            @Name String name, @JsonProperty("protected") boolean guarded) implements EnvEvent {}

    /** A null component is unchanged. The released schema also allows a field {@code priority}, which is never written. */
    @EventType(value = "env.updated", handWrittenSchema = true)
    record Updated(
            @Nullable String name,
            @JsonProperty("protected") @Nullable Boolean guarded,
            @Nullable Integer logDays) implements EnvEvent {}

    /** Turns the removal of secret values from new log lines on or off. */
    @EventType("env.log_redaction_set")
    record LogRedactionSet(boolean on) implements EnvEvent {}

    @EventType("env.deleted")
    record Deleted() implements EnvEvent {}
}
