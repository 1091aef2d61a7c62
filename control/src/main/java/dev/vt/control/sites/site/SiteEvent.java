package dev.vt.control.sites.site;

import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;

/** The events of a site. */
public sealed interface SiteEvent {
    EventCodec<SiteEvent> CODEC = EventCodec.of(SiteEvent.class, "site");

    @EventType("site.created")
    record Created(@Name String name, String hostId, String productionEnvId) implements SiteEvent {}

    @EventType("site.state_changed")
    record StateChanged(SiteState state) implements SiteEvent {}

    /** It changes nothing. Its feature level refuses a move at the start, and not at the switch, while a server is older. */
    @EventType("site.move_requested")
    record MoveRequested(String hostId) implements SiteEvent {}

    @EventType("site.moved")
    record Moved(String hostId) implements SiteEvent {}

    @EventType("site.deleted")
    record Deleted() implements SiteEvent {}
}
