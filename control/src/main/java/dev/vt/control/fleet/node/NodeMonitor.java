package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.fleet.node.NodeState.Admission;
import dev.vt.control.fleet.node.NodeState.Health;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.Json;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Derives node health from heartbeats. Runs on the leader. Silence alone makes a node {@code suspect}; it becomes
 * {@code offline} only if it is also disconnected and no other server receives its heartbeats (ADR 65). Also revokes
 * nodes that enrolled but never connected.
 */
final class NodeMonitor implements Reconciler {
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
    private final Supplier<ClusterConfig.Detection> config;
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
            Supplier<ClusterConfig.Detection> config,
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
        Map<String, Boolean> silent = new LinkedHashMap<>();
        watched.forEach(node -> silent.put(node.id(), isSilent(node)));
        conditions.observed(silent.values());
        List<String> problems = new ArrayList<>();
        int changed = 0;
        for (Node node : watched) {
            Health health = health(node);
            if (health == node.health()) {
                continue;
            }
            String reason = health == Health.ONLINE ? "heartbeat" : "silent";
            switch (nodes.observe(node.id(), new NodeCommand.Observe(health, reason, signals(node)))) {
                case SystemMutations.Outcome.Applied applied -> {
                    changed++;
                    conditions.changed(node.id());
                }
                case SystemMutations.Outcome.Unchanged unchanged -> {}
                case SystemMutations.Outcome.Refused(var problem) ->
                    problems.add(node.id() + ": " + problem.code().code());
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

    private boolean isSilent(Node node) {
        return node.state() != Admission.DISABLED
                && heartbeats.silence(node.id()).compareTo(config.get().suspectAfter()) >= 0;
    }

    private Health health(Node node) {
        Duration silence = heartbeats.silence(node.id());
        if (silence.compareTo(config.get().suspectAfter()) < 0) {
            return alive(node);
        }
        boolean gone = silence.compareTo(config.get().offlineAfter()) >= 0
                && !connected.test(node.id())
                && !elsewhere.test(node.id());
        if (gone && !conditions.massSuspicion()) {
            return Health.OFFLINE;
        }
        return node.health() == Health.OFFLINE ? Health.OFFLINE : Health.SUSPECT;
    }

    private Health alive(Node node) {
        int count = heartbeats.last(node.id()).map(Heartbeats.Last::count).orElse(0);
        // Too few heartbeats so far: this server has just started, or the node has just returned.
        if (count == 0 || node.health() != Health.ONLINE && count < config.get().heartbeatsToReturn()) {
            return node.health();
        }
        return Health.ONLINE;
    }

    private ObjectNode signals(Node node) {
        return Json.object()
                .put("silent_s", heartbeats.silence(node.id()).toSeconds())
                .put("link", connected.test(node.id()) ? "up" : "down")
                .put("heard_elsewhere", elsewhere.test(node.id()));
    }
}
