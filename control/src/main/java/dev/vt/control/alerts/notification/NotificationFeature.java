package dev.vt.control.alerts.notification;

import dev.vt.control.alerts.alert.Audience;
import dev.vt.control.alerts.channel.Attempt;
import dev.vt.control.alerts.channel.Channel;
import dev.vt.control.alerts.channel.Channels;
import dev.vt.control.alerts.sender.Message;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Registers notifications, and serves their list and the test of a channel. */
public final class NotificationFeature implements Feature {
    private final ServerContext context;
    private final Channels channels;
    private final Notifications notifications;
    private final Deliveries deliveries;
    private final List<Reconciler> others;

    /** @param others the package's further reconcilers */
    public NotificationFeature(
            ServerContext context,
            Channels channels,
            Notifications notifications,
            Deliveries deliveries,
            List<Reconciler> others) {
        this.context = context;
        this.channels = channels;
        this.notifications = notifications;
        this.deliveries = deliveries;
        this.others = List.copyOf(others);
    }

    @Override
    public String name() {
        return Notification.TYPE.name();
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        NotificationEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new NotificationProjection());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return Stream.concat(Stream.of(deliveries), others.stream()).toList();
    }

    @Override
    public List<Endpoint> endpoints() {
        return Audience.endpoints(audience -> List.of(
                Endpoint.list(
                                audience.operation("alert_notifications.list"),
                                audience.path("alert-notifications"),
                                audience.read(),
                                Set.of("alert_id", "channel_id"),
                                call -> list(audience, call))
                        .withSignature(new Signature(
                                "List the notifications of " + audience.label() + ", with their delivery attempts",
                                Signature.Kind.LIST,
                                null,
                                Notification.Response.class)),
                // Each request sends a message, so there is nothing to replay.
                Endpoint.post(
                                audience.operation("alert_channels.test"),
                                audience.path("alert-channels/{alert_channel_id}/test"),
                                audience.write(),
                                call -> test(audience, call))
                        .withoutKey()
                        .withSignature(new Signature(
                                "Send a test message to an alert channel of " + audience.label()
                                        + ", and return the outcome",
                                Signature.Kind.CREATE,
                                null,
                                Notification.Response.class))));
    }

    private Reply list(Audience audience, Call call) {
        ListQuery query =
                audience.rows(call, Notification.TYPE).filter(call, "alert_id").filter(call, "channel_id");
        return context.state()
                .read(handle -> query.page(call, handle, (row, _) -> Notification.TYPE.json(Notification.of(row))));
    }

    private Reply test(Audience audience, Call call) {
        Channel channel = channels.inPath(audience, call);
        String id = context.ids().next(Notification.TYPE.idPrefix());
        Attempt attempt = deliveries.test(channel, id);
        return context.mutations()
                .run(
                        call,
                        draft -> {
                            Notifications.append(
                                    draft,
                                    id,
                                    channel.owner(),
                                    new NotificationEvent.Created(
                                            channel.id(),
                                            channel.name(),
                                            null,
                                            Message.Kind.TEST,
                                            Message.TEST_SUMMARY));
                            Notifications.append(
                                    draft, id, channel.owner(), new NotificationEvent.Attempted(attempt, null));
                            channels.recordAttempt(draft, channel.id(), attempt);
                            draft.id(Notification.TYPE.name(), id).resource(id).created();
                        },
                        created -> audience.find(call, notifications, created).map(Notification.TYPE::json));
    }
}
