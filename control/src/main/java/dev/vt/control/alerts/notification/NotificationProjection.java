package dev.vt.control.alerts.notification;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;
import dev.vt.eventlog.ViewWrites;

/** Maintains the core view {@code alert_notifications}. */
final class NotificationProjection extends ResourceProjection<NotificationEvent> {
    NotificationProjection() {
        super(Notification.TYPE, NotificationEvent.CODEC, 1);
    }

    @Override
    protected void project(NotificationEvent event, Row row) {
        String id = row.event().aggregate().id();
        switch (event) {
            case NotificationEvent.Created(var channelId, var channelName, var alertId, var kind, var summary) ->
                row.set("channel_id", channelId)
                        .set("channel_name", channelName)
                        .set("alert_id", alertId)
                        .set("kind", JsonColumns.text(kind))
                        .set("summary", summary)
                        .set("status", JsonColumns.text(Notification.Status.PENDING))
                        .set("attempts", "")
                        .insert();
            case NotificationEvent.Attempted(var attempt, var retryAt) -> {
                ViewWrites.of(row.tx())
                        .add(
                                "UPDATE alert_notifications SET attempts = attempts || ? WHERE id = ? AND last_event_id < ?",
                                JsonColumns.text(attempt) + "\n",
                                id,
                                row.event().eventId());
                Notification.Status failed = retryAt == null ? Notification.Status.FAILED : Notification.Status.PENDING;
                row.set("status", JsonColumns.text(attempt.error() == null ? Notification.Status.DELIVERED : failed))
                        .set("retry_at", retryAt)
                        .update();
            }
            case NotificationEvent.Deleted() ->
                ViewWrites.of(row.tx()).add("DELETE FROM alert_notifications WHERE id = ?", id);
        }
    }
}
