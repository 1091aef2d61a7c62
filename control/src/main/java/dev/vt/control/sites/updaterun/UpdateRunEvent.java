package dev.vt.control.sites.updaterun;

import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;

/** The events of an update run. */
sealed interface UpdateRunEvent {
    EventCodec<UpdateRunEvent> CODEC = EventCodec.of(UpdateRunEvent.class, "site_update_run");

    @EventType("site_update_run.created")
    record Created(UpdateRun.Plan plan) implements UpdateRunEvent {}

    @EventType("site_update_run.site_changed")
    record SiteChanged(SiteOutcome outcome) implements UpdateRunEvent {}

    @EventType("site_update_run.cancel_requested")
    record CancelRequested() implements UpdateRunEvent {}

    @EventType("site_update_run.finished")
    record Finished() implements UpdateRunEvent {}

    /** Removes an old run from the views. */
    @EventType("site_update_run.pruned")
    record Pruned() implements UpdateRunEvent {}
}
