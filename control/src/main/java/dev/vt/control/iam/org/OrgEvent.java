package dev.vt.control.iam.org;

import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import org.jspecify.annotations.Nullable;

/** The events of an org. */
sealed interface OrgEvent {
    EventCodec<OrgEvent> CODEC = EventCodec.of(OrgEvent.class, "org");

    @EventType("org.created")
    record Created(@Name String name) implements OrgEvent {}

    /** Null components are unchanged; at least one is set. */
    @EventType("org.updated")
    record Updated(
            @Name @Nullable String name,
            @Text(max = 254) @Nullable String billingEmail,
            @Nullable Boolean developersMayExec)
            implements OrgEvent {}

    @EventType("org.deleted")
    record Deleted() implements OrgEvent {}
}
