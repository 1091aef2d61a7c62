package dev.vt.control.previews.preview;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.ShortName;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;

/** The events of a preview. */
sealed interface PreviewEvent {
    EventCodec<PreviewEvent> CODEC = EventCodec.of(PreviewEvent.class, "preview");

    @EventType("preview.created")
    record Created(@ShortName String name, Preview.Revision revision) implements PreviewEvent {}

    @EventType("preview.updated")
    record Updated(Preview.Revision revision) implements PreviewEvent {}

    @EventType("preview.database_forked")
    record DatabaseForked(@Schema.Id("pg") String databaseId) implements PreviewEvent {}

    @EventType("preview.deploy_started")
    record DeployStarted() implements PreviewEvent {}

    @EventType("preview.failed")
    record Failed(String detail) implements PreviewEvent {}

    @EventType("preview.deletion_requested")
    record DeletionRequested(String reason) implements PreviewEvent {}

    @EventType("preview.deleted")
    record Deleted() implements PreviewEvent {}
}
