package dev.vt.control.previews.policy;

import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;

/** The events of a preview policy. */
sealed interface PreviewPolicyEvent {
    EventCodec<PreviewPolicyEvent> CODEC = EventCodec.of(PreviewPolicyEvent.class, "preview_policy");

    @EventType("preview_policy.created")
    record Created(PreviewPolicy.Settings settings) implements PreviewPolicyEvent {}

    @EventType("preview_policy.updated")
    record Updated(PreviewPolicy.Settings settings) implements PreviewPolicyEvent {}

    @EventType("preview_policy.deleted")
    record Deleted() implements PreviewPolicyEvent {}
}
