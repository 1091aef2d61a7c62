package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.control.fleet.node.NodeState.Admission;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.Json;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@link HealthRule} and records each change of health. Runs on the leader. Also revokes nodes that enrolled but
 * never connected.
 */
final class NodeMonitor implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(NodeMonitor.class);
    /**
     * An enrolled node that has not connected is flagged after this time, and revoked after {@link #ABANDONED_AFTER}.
     */
    private static final Duration STUCK_AFTER = Duration.ofMinutes(10);

    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);
    private static final String STUCK = "enrolment_stuck";

    private final Nodes nodes;
    private final Heartbeats heartbeats;
    private final NodeConditions conditions;
    private final Predicate<String> connected;
    private final Predicate<String> elsewhere;
    private final Supplier<DetectionSection> config;
    private final Clock clock;

    /**
     * @param connected tests whether a node is connected to this server
     * @param elsewhere tests whether another server receives the node's heartbeats
     */
    NodeMonitor(
            Nodes nodes,
            Heartbeats heartbeats,
            NodeConditions conditions,
            Predicate<String> connected,
            Predicate<String> elsewhere,
            Supplier<DetectionSection> config,
            Clock clock) {
        this.clock = clock;
        this.elsewhere = elsewhere;
        this.nodes = nodes;
        this.heartbeats = heartbeats;
        this.conditions = conditions;
        this.connected = connected;
        this.config = config;
    }

    @Override
    public String name() {
        return "node-monitor";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(1);
    }

    @Override
    public ReconcileReport reconcile() {
        List<Node> all = nodes.all();
        List<Node> watched = all.stream().filter(NodeMonitor::isWatched).toList();
        List<HealthRule.Observation> observations =
                watched.stream().map(this::observation).toList();
        HealthRule.Assessment assessment = new HealthRule(config.get()).assess(observations);
        conditions.suspectedRegions(assessment.suspectedRegions());
        List<String> problems = new ArrayList<>();
        int changed = 0;
        for (HealthRule.Observation node : observations) {
            HealthRule.Verdict verdict =
                    Objects.requireNonNull(assessment.verdicts().get(node.nodeId()));
            boolean cutOff = verdict.reason().equals(RegionOutages.REASON) && !node.cutOff();
            if (verdict.health() == node.health() && !cutOff) {
                continue;
            }
            switch (nodes.observe(
                    node.nodeId(),
                    cutOff
                            ? new NodeCommand.CutOff(signals(node))
                            : new NodeCommand.Observe(verdict.health(), verdict.reason(), signals(node)))) {
                case SystemMutations.Outcome.Applied applied -> {
                    changed++;
                    if (node.health() == NodeState.Health.ONLINE) {
                        // One outage passes through suspect, offline and online, and must count only once.
                        conditions.changed(node.nodeId());
                    }
                    log.info(
                            "node health changed node={} health={} reason={} silent_ms={} gossip={} probe={} mass_suspicion={}",
                            node.nodeId(),
                            verdict.health().wire(),
                            verdict.reason(),
                            node.signals().silence().toMillis(),
                            node.signals().gossip(),
                            node.signals().probe(),
                            conditions.massSuspicion(node.region()));
                }
                case SystemMutations.Outcome.Unchanged unchanged -> {}
                case SystemMutations.Outcome.Refused(var problem) ->
                    problems.add(node.nodeId() + ": " + problem.code().code());
            }
        }
        for (Node node : all) {
            changed += awaited(node) ? 1 : 0;
        }
        return new ReconcileReport(watched.size(), changed, problems);
    }

    /**
     * Flags or revokes a node that has not connected since its enrollment event. Returns whether an event was appended.
     */
    private boolean awaited(Node node) {
        if (node.state() != Admission.ENROLLED) {
            return false;
        }
        Duration waited = Duration.between(node.row().createdAt(), clock.instant());
        boolean abandoned = waited.compareTo(ABANDONED_AFTER) >= 0;
        if (!abandoned && (waited.compareTo(STUCK_AFTER) < 0 || STUCK.equals(node.reasonCode()))) {
            return false;
        }
        return nodes.observe(node.id(), new NodeCommand.Await(abandoned, STUCK))
                instanceof SystemMutations.Outcome.Applied;
    }

    private static boolean isWatched(Node node) {
        return switch (node.state()) {
            case ACTIVE, DRAINING, DISABLED -> true;
            case ENROLLED, REVOKED -> false;
        };
    }

    private HealthRule.Observation observation(Node node) {
        return new HealthRule.Observation(
                node.id(),
                node.health(),
                node.state() == Admission.DISABLED,
                heartbeats.last(node.id()).map(Heartbeats.Last::count).orElse(0),
                connected.test(node.id()) || elsewhere.test(node.id()),
                heartbeats.liveness().signals(node.id()),
                node.region(),
                node.cutOff());
    }

    private ObjectNode signals(HealthRule.Observation node) {
        return Json.object()
                .put("silent_s", Math.max(0, node.signals().silence().toSeconds()))
                .put("link", connected.test(node.nodeId()) ? "up" : "down")
                .put("heard_elsewhere", elsewhere.test(node.nodeId()));
    }
}
