package dev.vt.control.alerts.notification;

import dev.vt.control.alerts.alert.Alert;
import dev.vt.control.alerts.alert.Alerts;
import dev.vt.control.alerts.channel.Attempt;
import dev.vt.control.alerts.channel.Channel;
import dev.vt.control.alerts.channel.Channels;
import dev.vt.control.alerts.sender.Message;
import dev.vt.control.alerts.sender.Sender;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.org.Orgs;
import dev.vt.eventlog.Owner;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the notifications that are due. Runs on its reconciler thread, with a virtual thread per channel. */
public final class Deliveries implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(Deliveries.class);
    private static final int MAX_CONCURRENT_CHANNELS = 64;

    /** A run starts no further attempt for a channel after this time, so that a slow channel delays the others only briefly. */
    private static final Duration TIME_PER_CHANNEL = Duration.ofSeconds(2);

    private final ServerContext context;
    private final Clusters clusters;
    private final Alerts alerts;
    private final Channels channels;
    private final Notifications notifications;
    private final Sender sender;

    public Deliveries(
            ServerContext context,
            Clusters clusters,
            Alerts alerts,
            Channels channels,
            Notifications notifications,
            Sender sender) {
        this.context = context;
        this.clusters = clusters;
        this.alerts = alerts;
        this.channels = channels;
        this.notifications = notifications;
        this.sender = sender;
    }

    @Override
    public String name() {
        return "alert-deliveries";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(5);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("alert_notification.");
    }

    @Override
    public ReconcileReport reconcile() {
        List<Notification> due = notifications.due(context.clock().instant());
        List<SystemMutations.Outcome> outcomes =
                due.stream().collect(Collectors.groupingBy(Notification::channelId)).values().stream()
                        .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_CHANNELS, this::deliverInOrder))
                        .flatMap(List::stream)
                        .toList();
        return ReconcileReport.of(due.size(), outcomes);
    }

    private List<SystemMutations.Outcome> deliverInOrder(List<Notification> ofChannel) {
        long deadline = System.nanoTime() + TIME_PER_CHANNEL.toNanos();
        List<SystemMutations.Outcome> outcomes = new ArrayList<>();
        for (Notification notification : ofChannel) {
            SystemMutations.Outcome outcome = deliver(notification);
            outcomes.add(outcome);
            if (outcome instanceof SystemMutations.Outcome.Refused || System.nanoTime() - deadline > 0) {
                break;
            }
        }
        return outcomes;
    }

    private SystemMutations.Outcome deliver(Notification notification) {
        NotificationEvent.Attempted event = channels.live(notification.channelId())
                .map(channel -> notification.after(sender.send(channel, message(notification))))
                .orElseGet(() -> new NotificationEvent.Attempted(
                        new Attempt(
                                context.clock().instant().truncatedTo(ChronoUnit.MILLIS), "the channel was deleted"),
                        null));
        if (event.attempt().error() != null) {
            log.warn(
                    "cannot deliver an alert notification={} channel={} error={} retry_at={}",
                    notification.id(),
                    notification.channelId(),
                    event.attempt().error(),
                    event.retryAt());
        }
        return context.system().asSystem(name(), draft -> {
            Notifications.append(draft, notification, event);
            channels.recordAttempt(draft, notification.channelId(), event.attempt());
        });
    }

    /** Sends a test message on the caller's thread. */
    Attempt test(Channel channel, String id) {
        return sender.send(
                channel,
                new Message(
                        id,
                        Message.Kind.TEST,
                        Message.TEST_SUMMARY,
                        context.clock().instant(),
                        clusters.require().name(),
                        orgName(channel.owner()),
                        null));
    }

    private Message message(Notification notification) {
        Alert alert =
                alerts.find(Objects.requireNonNull(notification.alertId())).orElseThrow();
        return new Message(
                notification.id(),
                notification.kind(),
                notification.summary(),
                notification.row().createdAt(),
                clusters.require().name(),
                orgName(notification.owner()),
                alert.response());
    }

    private @Nullable String orgName(Owner audience) {
        String id = audience.orgId();
        return id == null
                ? null
                : context.state()
                        .read(handle -> Orgs.namesById(handle, List.of(id)))
                        .getOrDefault(id, id);
    }
}
