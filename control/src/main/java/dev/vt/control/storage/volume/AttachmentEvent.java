package dev.vt.control.storage.volume;

/** What happened to an attachment (state.md §3). */
sealed interface AttachmentEvent {
    record Created(AttachmentDefinition attachment) implements AttachmentEvent {}

    /** No instance runs with the volume until it is released: it moves to another node. */
    record Held() implements AttachmentEvent {}

    record Released() implements AttachmentEvent {}

    record Deleted() implements AttachmentEvent {}
}
