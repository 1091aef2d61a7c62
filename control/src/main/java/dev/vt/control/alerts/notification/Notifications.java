package dev.vt.control.alerts.notification;

import dev.vt.control.alerts.alert.Outbox;
import dev.vt.control.alerts.channel.Channel;
import dev.vt.control.alerts.channel.Channels;
import dev.vt.control.alerts.sender.Message;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Owner;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Queues and reads notifications. Thread-safe. */
public final class Notifications extends ResourceQueries<Notification> implements Outbox {
    /** The pending ones that are due, except those behind an earlier one about the same alert, and at most 20 per channel. */
    private static final String DUE = """
            id IN (SELECT id FROM (
                SELECT id, row_number() OVER (PARTITION BY channel_id ORDER BY created_at, id) AS place FROM (
                    SELECT DISTINCT ON (channel_id, alert_id) * FROM alert_notifications WHERE status = 'pending'
                    ORDER BY channel_id, alert_id, created_at, id) AS oldest
                WHERE retry_at IS NULL OR retry_at <= ?) AS due
            WHERE place <= 20)""";

    private record Sent(String alertId, String channelId) {}

    private final Channels channels;

    public Notifications(StateReader state, Channels channels) {
        super(state, Notification.TYPE);
        this.channels = channels;
    }

    /** A channel that was sent an alert is also sent its end, whatever its severity is by then. */
    @Override
    public void queue(Draft draft, Entry alert, News news) {
        Set<Sent> sent = sent(List.of(alert));
        for (Channel channel : channels.of(alert.audience())) {
            boolean informed = sent.contains(new Sent(alert.alertId(), channel.id()));
            boolean receives = switch (news) {
                case OPENED, WORSENED -> channel.wants(alert.content());
                case IMPROVED, RESOLVED -> informed;
            };
            Message.Kind kind = switch (news) {
                case OPENED, WORSENED -> informed ? Message.Kind.UPDATED : Message.Kind.OPENED;
                case IMPROVED -> Message.Kind.PARTLY_RESOLVED;
                case RESOLVED -> Message.Kind.RESOLVED;
            };
            if (receives) {
                create(draft, channel, alert, kind);
            }
        }
    }

    @Override
    public List<Entry> unannounced(List<Entry> open) {
        Map<Owner, List<Channel>> byAudience = channels.all().stream().collect(Collectors.groupingBy(Channel::owner));
        Set<Sent> sent = sent(open);
        return open.stream()
                .filter(alert -> byAudience.getOrDefault(alert.audience(), List.of()).stream()
                        .anyMatch(channel -> lacks(channel, alert, sent)))
                .toList();
    }

    @Override
    public void announce(Draft draft, Entry alert) {
        Set<Sent> sent = sent(List.of(alert));
        channels.of(alert.audience()).stream()
                .filter(channel -> lacks(channel, alert, sent))
                .forEach(channel -> create(draft, channel, alert, Message.Kind.OPENED));
    }

    private static boolean lacks(Channel channel, Entry alert, Set<Sent> sent) {
        return channel.wants(alert.content()) && !sent.contains(new Sent(alert.alertId(), channel.id()));
    }

    private Set<Sent> sent(List<Entry> alerts) {
        return state.read(handle -> handle.createQuery(
                        "SELECT DISTINCT alert_id, channel_id FROM alert_notifications WHERE alert_id = ANY(:ids)")
                .bindArray(
                        "ids", String.class, alerts.stream().map(Entry::alertId).toList())
                .map((row, context) -> new Sent(row.getString("alert_id"), row.getString("channel_id")))
                .set());
    }

    private static void create(Draft draft, Channel channel, Entry alert, Message.Kind kind) {
        NotificationEvent created =
                new NotificationEvent.Created(channel.id(), channel.name(), alert.alertId(), kind, alert.summary());
        append(draft, draft.newId(Notification.TYPE.idPrefix()), channel.owner(), created);
    }

    static void append(Draft draft, String id, Owner owner, NotificationEvent event) {
        draft.append(NotificationEvent.CODEC.encode(Notification.TYPE.key(id), owner, event));
    }

    static void append(Draft draft, Notification notification, NotificationEvent event) {
        draft.expect(notification.key(), notification.row().resourceVersion());
        append(draft, notification.id(), notification.owner(), event);
    }

    List<Notification> due(Instant now) {
        return select(DUE, now);
    }

    List<Notification> ofAlert(String alertId) {
        return select("alert_id = ?", alertId);
    }

    List<Notification> testsBefore(Instant time, int limit) {
        return select(
                "id IN (SELECT id FROM alert_notifications WHERE alert_id IS NULL AND created_at < ? ORDER BY id LIMIT ?)",
                time,
                limit);
    }
}
