package dev.vt.control.sites.uptime;

import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.time.Instant;

/** The events of a site's uptime check. The aggregate exists from the site's first outage or change of its setting. */
sealed interface UptimeEvent {
    EventCodec<UptimeEvent> CODEC = EventCodec.of(UptimeEvent.class, "site_uptime");

    @EventType("site_uptime.created")
    record Created(String siteEnvId) implements UptimeEvent {}

    @EventType("site_uptime.updated")
    record Updated(boolean enabled) implements UptimeEvent {}

    @EventType("site_uptime.outage_started")
    record OutageStarted(String site, Instant since, String cause) implements UptimeEvent {}

    /** @param recovered false if the check was turned off */
    @EventType("site_uptime.outage_ended")
    record OutageEnded(String site, boolean recovered) implements UptimeEvent {}

    @EventType("site_uptime.deleted")
    record Deleted() implements UptimeEvent {}
}
