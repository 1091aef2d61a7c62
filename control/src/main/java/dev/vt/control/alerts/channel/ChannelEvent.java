package dev.vt.control.alerts.channel;

import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.overview.ActiveProblem.Severity;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import org.jspecify.annotations.Nullable;

/** The events of a channel. */
sealed interface ChannelEvent {
    EventCodec<ChannelEvent> CODEC = EventCodec.of(ChannelEvent.class, "alert_channel");

    /** @param host of the URL or of the SMTP server */
    @EventType("alert_channel.created")
    record Created(
            @Name String name,
            ChannelType type,
            Severity minSeverity,
            String host,
            @Nullable EmailSettings email) implements ChannelEvent {}

    /** Has the complete new values. They are the same as before if only a secret changed. */
    @EventType("alert_channel.updated")
    record Updated(
            Severity minSeverity, String host, @Nullable EmailSettings email) implements ChannelEvent {}

    @EventType("alert_channel.deleted")
    record Deleted() implements ChannelEvent {}
}
