package dev.vt.control.storage.volume;

/** The events of an attachment. */
sealed interface AttachmentEvent {
    record Created(AttachmentDefinition attachment) implements AttachmentEvent {}

    /** The volume is being moved, so no instance runs with it until the attachment is released. */
    record Held() implements AttachmentEvent {}

    record Released() implements AttachmentEvent {}

    record Deleted() implements AttachmentEvent {}
}
