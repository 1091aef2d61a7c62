package dev.vt.control.alerts.alert;

import dev.vt.control.alerts.alert.AlertPlanner.Action;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Opens, updates and resolves alerts. Runs on its reconciler thread; any thread may call {@link #isCurrent}.
 */
public final class AlertMonitor implements Reconciler {
    /** The feature level that introduced alerts. */
    public static final int FEATURE_LEVEL = 5;

    private static final Duration MIN_PERIOD = Duration.ofSeconds(5);
    private static final Duration MAX_PERIOD = Duration.ofSeconds(15);

    /** In a large cluster, the pause between scans is this many times the duration of a scan. */
    private static final int PAUSE_PER_SCAN = 10;

    private static final Duration STALE_AFTER = Duration.ofMinutes(1);
    private static final int MAX_CHANGES_PER_RUN = 200;

    private final ServerContext context;
    private final Alerts alerts;
    private final Supplier<ProblemScan> problems;
    private final Outbox outbox;
    private final IntSupplier featureLevel;
    private final Timers timers;
    private long epoch = -1;
    private volatile Duration period = MIN_PERIOD;
    private volatile Instant completedAt = Instant.EPOCH;

    /** @param featureLevel that of the cluster */
    public AlertMonitor(
            ServerContext context,
            Alerts alerts,
            Supplier<ProblemScan> problems,
            Outbox outbox,
            IntSupplier featureLevel) {
        this.context = context;
        this.alerts = alerts;
        this.problems = problems;
        this.outbox = outbox;
        this.featureLevel = featureLevel;
        this.timers = new Timers(context.state());
    }

    @Override
    public String name() {
        return "alerts";
    }

    @Override
    public Duration period() {
        return period;
    }

    /** Whether this server has compared the problems with the alerts recently. */
    public boolean isCurrent() {
        return completedAt.plus(STALE_AFTER).isAfter(context.clock().instant());
    }

    @Override
    public synchronized ReconcileReport reconcile() {
        if (featureLevel.getAsInt() < FEATURE_LEVEL) {
            return ReconcileReport.NOTHING;
        }
        long current = context.leadership().epoch().orElse(0);
        if (current != epoch) {
            timers.takeOver(now());
            epoch = current;
        }
        ProblemScan scan = scan();
        Instant now = now();
        AlertPlanner.Plan plan = AlertPlanner.plan(alerts.open(), scan, timers.all(), now);
        timers.update(plan.timers(), now);

        List<SystemMutations.Outcome> outcomes = new ArrayList<>();
        for (Action action : plan.due().stream().limit(MAX_CHANGES_PER_RUN).toList()) {
            outcomes.add(context.system().asSystem(name(), draft -> apply(draft, action)));
            if (outcomes.getLast() instanceof SystemMutations.Outcome.Applied) {
                timers.finish(action);
            }
        }
        if (featureLevel.getAsInt() >= Timers.FEATURE_LEVEL) {
            outcomes.add(context.system().asSystem(name(), draft -> timers.store(draft, now)));
        }
        outbox
                .unannounced(alerts.open().stream()
                        .map(alert -> entry(alert, alert.content()))
                        .toList())
                .stream()
                .limit(MAX_CHANGES_PER_RUN)
                .forEach(entry ->
                        outcomes.add(context.system().asSystem(name(), draft -> outbox.announce(draft, entry))));
        completedAt = context.clock().instant();
        return ReconcileReport.of(scan.findings().size(), outcomes);
    }

    /** Has the precision of a stored time, so that a timer equals its stored copy. */
    private Instant now() {
        return context.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private ProblemScan scan() {
        long start = System.nanoTime();
        ProblemScan scan = problems.get();
        period = Duration.ofNanos(
                Math.clamp((System.nanoTime() - start) * PAUSE_PER_SCAN, MIN_PERIOD.toNanos(), MAX_PERIOD.toNanos()));
        return scan;
    }

    private void apply(Draft draft, Action action) {
        switch (action) {
            case Action.Open(var group, var content) -> {
                AggregateKey key = Alert.TYPE.key(draft.newId(Alert.TYPE.idPrefix()));
                // The claim refuses a second alert if an earlier batch with an unknown outcome was committed after all.
                draft.require(new Precondition.Claim(claimScope(group.audience()), group.cause(), key))
                        .append(AlertEvent.CODEC.encode(
                                key, group.audience(), new AlertEvent.Opened(group.cause(), content)));
                outbox.queue(draft, new Outbox.Entry(key.id(), group.audience(), content), Outbox.News.OPENED);
            }
            case Action.Worsen(var alert, var content) -> {
                append(draft, alert, new AlertEvent.Updated(content));
                outbox.queue(draft, entry(alert, content), Outbox.News.WORSENED);
            }
            case Action.Improve(var alert, var content) -> {
                append(draft, alert, new AlertEvent.Updated(content));
                String ended = alert.content().summaryOfEnded(content);
                outbox.queue(draft, new Outbox.Entry(alert.id(), alert.owner(), content, ended), Outbox.News.IMPROVED);
            }
            case Action.Resolve(var alert) -> {
                append(draft, alert, new AlertEvent.Resolved());
                draft.require(new Precondition.ReleaseAll(alert.key()));
                outbox.queue(draft, entry(alert, alert.content()), Outbox.News.RESOLVED);
            }
        }
    }

    /** Claims are stored, so this format cannot change. */
    private static String claimScope(Owner audience) {
        return "alert_cause:" + Objects.requireNonNullElse(audience.orgId(), "cluster");
    }

    private static void append(Draft draft, Alert alert, AlertEvent event) {
        draft.expect(alert.key(), alert.row().resourceVersion())
                .append(AlertEvent.CODEC.encode(alert.key(), alert.owner(), event));
    }

    private static Outbox.Entry entry(Alert alert, AlertContent content) {
        return new Outbox.Entry(alert.id(), alert.owner(), content);
    }
}
