package dev.vt.control.alerts.alert;

import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The events of the delay before an alert is opened or updated. They belong to no org. */
sealed interface TimerEvent {
    EventCodec<TimerEvent> CODEC = EventCodec.of(TimerEvent.class, "alert_timer");

    /**
     * @param audience the id of an org, or null for the operators
     * @param worsens whether the alert is already open
     */
    @EventType("alert_timer.created")
    record Created(@Nullable String audience, String cause, boolean worsens, Instant since) implements TimerEvent {}

    /** The alert was changed, or the problem ended first. */
    @EventType("alert_timer.deleted")
    record Deleted() implements TimerEvent {}
}
