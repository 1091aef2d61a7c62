package dev.vt.control.storage.volume;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;

/** The events of an attachment. */
sealed interface AttachmentEvent {
    EventCodec<AttachmentEvent> CODEC = EventCodec.of(AttachmentEvent.class, "attachment");

    @EventType("attachment.created")
    record Created(@JsonUnwrapped AttachmentDefinition attachment) implements AttachmentEvent {}

    /** The volume is being moved, so no instance runs with it until the attachment is released. */
    @EventType("attachment.held")
    record Held() implements AttachmentEvent {}

    @EventType("attachment.released")
    record Released() implements AttachmentEvent {}

    @EventType("attachment.deleted")
    record Deleted() implements AttachmentEvent {}
}
