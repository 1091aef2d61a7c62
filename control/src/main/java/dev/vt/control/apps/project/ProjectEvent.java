package dev.vt.control.apps.project;

import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import org.jspecify.annotations.Nullable;

/** The events of a project. */
sealed interface ProjectEvent {
    EventCodec<ProjectEvent> CODEC = EventCodec.of(ProjectEvent.class, "project");

    @EventType("project.created")
    record Created(
            @Name String name, @OmitEmpty @Text(max = 1000) String description) implements ProjectEvent {}

    /** A null component is unchanged. */
    @EventType("project.updated")
    record Updated(
            @Name @Nullable String name,
            @Text(max = 1000) @Nullable String description) implements ProjectEvent {}

    @EventType("project.deleted")
    record Deleted() implements ProjectEvent {}
}
