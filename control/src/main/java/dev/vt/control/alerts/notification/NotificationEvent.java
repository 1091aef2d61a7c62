package dev.vt.control.alerts.notification;

import dev.vt.control.alerts.channel.Attempt;
import dev.vt.control.alerts.sender.Message;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The events of a notification. */
sealed interface NotificationEvent {
    EventCodec<NotificationEvent> CODEC = EventCodec.of(NotificationEvent.class, "alert_notification");

    /** @param alertId null for a test */
    @EventType("alert_notification.created")
    record Created(
            @Schema.Id("achn") String channelId,
            @Name String channelName,
            @Schema.Id("alrt") @Nullable String alertId,
            Message.Kind kind,
            String summary)
            implements NotificationEvent {}

    /** @param retryAt null if the attempt succeeded, or was the last */
    @EventType("alert_notification.attempted")
    record Attempted(Attempt attempt, @Nullable Instant retryAt) implements NotificationEvent {}

    /** Its retention period has ended. */
    @EventType("alert_notification.deleted")
    record Deleted() implements NotificationEvent {}
}
