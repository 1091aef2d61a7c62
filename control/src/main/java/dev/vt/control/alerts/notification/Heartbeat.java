package dev.vt.control.alerts.notification;

import dev.vt.control.alerts.channel.Attempt;
import dev.vt.control.alerts.channel.Channel;
import dev.vt.control.alerts.channel.ChannelType;
import dev.vt.control.alerts.channel.Channels;
import dev.vt.control.alerts.sender.Sender;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.SideOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/**
 * Requests the URL of each heartbeat channel, but only while an alert could be raised: this server leads, has read the problems
 * recently, and can write to the log. Runs on its reconciler thread, with a virtual thread per channel.
 *
 * @param monitoring whether the problems were read recently
 */
public record Heartbeat(
        ServerContext context,
        Channels channels,
        Sender sender,
        Supplier<Duration> interval,
        BooleanSupplier monitoring)
        implements Reconciler {
    @Override
    public String name() {
        return "alert-heartbeat";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(5);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("alert_channel.");
    }

    @Override
    public ReconcileReport reconcile() {
        List<Channel> due = channels.of(Owner.NONE).stream().filter(this::isDue).toList();
        if (due.isEmpty() || !monitoring.getAsBoolean() || !canWrite()) {
            return ReconcileReport.NOTHING;
        }
        // A recorded heartbeat is routine, and not worth a line in the log.
        return ReconcileReport.of(
                due.size(),
                due.stream()
                        .gather(Gatherers.mapConcurrent(due.size(), this::send))
                        .filter(SystemMutations.Outcome.Refused.class::isInstance)
                        .toList());
    }

    private boolean isDue(Channel channel) {
        Instant threshold = context.clock().instant().minus(interval.get());
        return channel.type() == ChannelType.HEARTBEAT
                && channels.health(channel)
                        .map(health -> !health.lastAttempt().at().isAfter(threshold))
                        .orElse(true);
    }

    /** A leader that has lost its quorum or its disk may not know it yet. */
    private boolean canWrite() {
        SideOperation probe = new SideOperation.Put("alert_heartbeat", "probe", new byte[] {1}, null);
        return context.system().asSystem(name(), draft -> draft.side(probe)) instanceof SystemMutations.Outcome.Applied;
    }

    private SystemMutations.Outcome send(Channel channel) {
        Attempt attempt = sender.sendHeartbeat(channel);
        return context.system().asSystem(name(), draft -> channels.recordAttempt(draft, channel.id(), attempt));
    }
}
