package dev.vt.control.fleet.edge;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Revokes edges that enrolled but never connected. The timeout counts from the time of the enrollment event. */
final class EdgeMonitor implements Reconciler {
    private static final Duration STUCK_AFTER = Duration.ofMinutes(10);
    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

    private final Edges edges;
    private final Clock clock;

    EdgeMonitor(Edges edges, Clock clock) {
        this.edges = edges;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "edge-monitor";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(1);
    }

    /** Whether the edge enrolled so long ago without connecting that an operator should investigate. */
    static boolean isStuck(Edge edge, Instant now) {
        return waited(edge, STUCK_AFTER, now);
    }

    private static boolean waited(Edge edge, Duration limit, Instant now) {
        return edge.isAwaited() && !now.isBefore(edge.row().createdAt().plus(limit));
    }

    @Override
    public ReconcileReport reconcile() {
        Instant now = clock.instant();
        List<SystemMutations.Outcome> outcomes = edges.all().stream()
                .filter(edge -> waited(edge, ABANDONED_AFTER, now))
                .map(edge -> edges.giveUp(edge.id()))
                .toList();
        return ReconcileReport.of(outcomes.size(), outcomes);
    }
}
