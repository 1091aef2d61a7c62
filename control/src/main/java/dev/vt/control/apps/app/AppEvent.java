package dev.vt.control.apps.app;

import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import org.jspecify.annotations.Nullable;

/** The events of an app. */
sealed interface AppEvent {
    EventCodec<AppEvent> CODEC = EventCodec.of(AppEvent.class, "app");

    @EventType("app.created")
    record Created(
            @Name String name, @OmitEmpty @Text(max = 1000) String description) implements AppEvent {}

    /** A null component is unchanged. */
    @EventType("app.updated")
    record Updated(
            @Name @Nullable String name,
            @Text(max = 1000) @Nullable String description) implements AppEvent {}

    @EventType("app.deleted")
    record Deleted() implements AppEvent {}
}
