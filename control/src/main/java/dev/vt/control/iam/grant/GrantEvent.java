package dev.vt.control.iam.grant;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import org.jspecify.annotations.Nullable;

/** The events of a grant. */
sealed interface GrantEvent {
    EventCodec<GrantEvent> CODEC = EventCodec.of(GrantEvent.class, "grant");

    /** @param roleId null for a built-in role */
    @EventType("grant.created")
    record Created(
            @Schema.Id("usr") String userId,
            @Text(min = 3, max = 254) String email,
            @Name String role,
            @Schema.Id("role") @Nullable String roleId,
            @Text(min = 1, max = 64) String resource,
            @Text(min = 1, max = 64) String source)
            implements GrantEvent {}

    @EventType("grant.deleted")
    record Deleted() implements GrantEvent {}
}
