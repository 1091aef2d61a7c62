package dev.vt.scheduler;

import dev.vt.scheduler.placement.Placer;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.SchedulerConfig;
import dev.vt.scheduler.view.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The state that the groups of one pass share, and their decisions so far. Used by the planning thread only. */
final class Pass {
    final Snapshot snapshot;
    final SchedulerConfig config;
    final Instant now;
    final List<Action> leavings = new ArrayList<>();
    final List<Action> notices = new ArrayList<>();
    final List<Gap> gaps = new ArrayList<>();
    final List<DrainBlocker> drainBlockers = new ArrayList<>();
    private final Map<String, Integer> evictions = new HashMap<>();
    private final Set<String> availableRegions;
    private final Set<String> cutOffRegions;
    private @Nullable Placer placer;
    private @Nullable Instant wakeAt;

    Pass(Snapshot snapshot, SchedulerConfig config, Instant now) {
        this.snapshot = snapshot;
        this.config = config;
        this.now = now;
        this.availableRegions = regions(snapshot, NodeView::isAvailable);
        this.cutOffRegions = regions(snapshot, NodeView::cutOff);
    }

    private static Set<String> regions(Snapshot snapshot, Predicate<NodeView> condition) {
        return snapshot.nodes().stream().filter(condition).map(NodeView::region).collect(Collectors.toSet());
    }

    /** Returns the regions that have an available node. */
    Set<String> availableRegions() {
        return availableRegions;
    }

    /** Returns the regions that have a node which is cut off. */
    Set<String> cutOffRegions() {
        return cutOffRegions;
    }

    /** Creates the placer on first use, so that a pass that places nothing does not index the nodes. */
    Placer placer() {
        if (placer == null) {
            placer = new Placer(snapshot, config);
        }
        return placer;
    }

    /** Whether the instance's node is deleted, disabled, revoked or offline. */
    boolean lost(InstanceView instance) {
        return snapshot.lost(instance.nodeId());
    }

    boolean onDrainingNode(InstanceView instance) {
        int index = snapshot.nodeIndex(instance.nodeId());
        return index >= 0 && snapshot.nodes().get(index).state() == NodeState.DRAINING;
    }

    Optional<NodeView> node(InstanceView instance) {
        return snapshot.node(instance.nodeId());
    }

    void leave(GroupKey group, InstanceView instance, DesiredState desired, int graceSeconds, String reason) {
        leavings.add(
                new Action.SetDesiredState(group, instance.id(), instance.nodeId(), desired, graceSeconds, reason));
    }

    /** Requests another pass at a time when the plan may change without any event. */
    void wake(Instant at) {
        if (at.isAfter(now) && (wakeAt == null || at.isBefore(wakeAt))) {
            wakeAt = at;
        }
    }

    Optional<Instant> wakeAt() {
        return Optional.ofNullable(wakeAt);
    }

    void countEviction(String nodeId) {
        evictions.merge(nodeId, 1, Integer::sum);
    }

    boolean mayEvict(String nodeId) {
        return evictions.getOrDefault(nodeId, 0) < config.maxEvictionsPerNode();
    }
}
