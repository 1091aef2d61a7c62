package dev.vt.control.alerts;

import dev.vt.control.alerts.alert.AlertFeature;
import dev.vt.control.alerts.alert.AlertMonitor;
import dev.vt.control.alerts.alert.Alerts;
import dev.vt.control.alerts.alert.ProblemScan;
import dev.vt.control.alerts.channel.ChannelFeature;
import dev.vt.control.alerts.channel.Channels;
import dev.vt.control.alerts.channel.DestinationGuard;
import dev.vt.control.alerts.notification.AlertRetention;
import dev.vt.control.alerts.notification.Deliveries;
import dev.vt.control.alerts.notification.Heartbeat;
import dev.vt.control.alerts.notification.NotificationFeature;
import dev.vt.control.alerts.notification.Notifications;
import dev.vt.control.alerts.sender.Sender;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.config.section.AlertsSection;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ServerContext;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Connects the features of the alerts domain. */
public final class AlertsDomain {
    public final AlertMonitor monitor;
    private final List<Feature> features;

    /** @param problems reads all sources of problems, including those of this domain's features */
    public AlertsDomain(ClusterDomain cluster, Supplier<ProblemScan> problems) {
        ServerContext context = cluster.context;
        Supplier<AlertsSection> config = () -> cluster.config.get().alerts();
        Supplier<Duration> retention = () -> cluster.config.get().retention().history();
        Alerts alerts = new Alerts(context.state());
        Channels channels = new Channels(context, cluster.keys);
        DestinationGuard guard = new DestinationGuard(
                () -> config.get().privateHosts(),
                () -> cluster.clusters.require().ipv6Prefix());
        Notifications notifications = new Notifications(context.state(), channels);
        Sender sender = new Sender(channels, guard, context.clock());
        Deliveries deliveries = new Deliveries(context, cluster.clusters, alerts, channels, notifications, sender);
        this.monitor = new AlertMonitor(context, alerts, problems, notifications, cluster.store::featureLevel);
        this.features = List.of(
                new AlertFeature(context.state(), alerts, monitor),
                new ChannelFeature(context, channels, guard),
                new NotificationFeature(
                        context,
                        channels,
                        notifications,
                        deliveries,
                        List.of(
                                new Heartbeat(
                                        context,
                                        channels,
                                        sender,
                                        () -> config.get().heartbeatEvery(),
                                        monitor::isCurrent),
                                new AlertRetention(context, alerts, notifications, retention))));
    }

    public List<Feature> features() {
        return features;
    }
}
