package dev.vt.control.iam.role;

import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a custom role. */
sealed interface RoleEvent {
    EventCodec<RoleEvent> CODEC = EventCodec.of(RoleEvent.class, "role");

    @EventType("role.created")
    record Created(@Name String name, @Text(max = 1000) String description, List<String> scopes) implements RoleEvent {}

    /** A null component is unchanged. */
    @EventType("role.updated")
    record Updated(
            @Text(max = 1000) @Nullable String description,
            @Nullable List<String> scopes) implements RoleEvent {}

    @EventType("role.deleted")
    record Deleted() implements RoleEvent {}
}
