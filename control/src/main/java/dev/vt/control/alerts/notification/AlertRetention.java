package dev.vt.control.alerts.notification;

import dev.vt.control.alerts.alert.Alert;
import dev.vt.control.alerts.alert.Alerts;
import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/** Deletes resolved alerts with their notifications, and old test messages. Runs on its reconciler thread. */
public record AlertRetention(
        ServerContext context, Alerts alerts, Notifications notifications, Supplier<Duration> retention)
        implements Reconciler {
    private static final int MAX_PER_RUN = 2000;
    private static final int MAX_PER_BATCH = 200;

    @Override
    public String name() {
        return "alert-retention";
    }

    @Override
    public Duration period() {
        return Duration.ofHours(1);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("config.");
    }

    @Override
    public ReconcileReport reconcile() {
        Instant before = RetentionTime.now(context).minus(retention.get());
        List<SystemMutations.Outcome> outcomes =
                new ArrayList<>(delete(notifications.testsBefore(before, MAX_PER_RUN)));
        for (Alert alert : alerts.resolvedBefore(before, MAX_PER_RUN)) {
            outcomes.addAll(delete(notifications.ofAlert(alert.id())));
            // A pending notification needs its alert.
            if (notifications.ofAlert(alert.id()).isEmpty()) {
                outcomes.add(context.system().asSystem(name(), draft -> alerts.delete(draft, alert)));
            }
        }
        return ReconcileReport.of(outcomes.size(), outcomes);
    }

    private List<SystemMutations.Outcome> delete(List<Notification> expired) {
        return expired.stream()
                .filter(notification -> notification.status() != Notification.Status.PENDING)
                .gather(Gatherers.windowFixed(MAX_PER_BATCH))
                .map(batch -> context.system()
                        .asSystem(
                                name(),
                                draft -> batch.forEach(
                                        each -> Notifications.append(draft, each, new NotificationEvent.Deleted()))))
                .toList();
    }
}
