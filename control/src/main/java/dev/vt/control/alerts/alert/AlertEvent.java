package dev.vt.control.alerts.alert;

import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;

/** The events of an alert. */
sealed interface AlertEvent {
    EventCodec<AlertEvent> CODEC = EventCodec.of(AlertEvent.class, "alert");

    /** @param cause in the form of {@link AlertProblem#resource}; an audience has at most one open alert per cause */
    @EventType("alert.opened")
    record Opened(String cause, AlertContent content) implements AlertEvent {}

    @EventType("alert.updated")
    record Updated(AlertContent content) implements AlertEvent {}

    @EventType("alert.resolved")
    record Resolved() implements AlertEvent {}

    /** Its retention period has ended. */
    @EventType("alert.deleted")
    record Deleted() implements AlertEvent {}
}
