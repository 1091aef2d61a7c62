package dev.vt.scheduler.placement;

import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.PlacementRules;
import dev.vt.scheduler.view.SchedulerConfig;
import dev.vt.scheduler.view.Snapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides where a workload that names no region may run: in the regions where it is, and otherwise in the cluster's default region.
 * Health and free capacity play no part, so no failure moves it. The nodes without a region count as one region. Pure.
 */
public final class HomeRegions {
    private HomeRegions() {}

    /**
     * Returns the allowed regions, or an empty set for all. A region is passed over if the workload's label rules exclude all its nodes.
     *
     * @param current the regions in which the workload is
     */
    public static Set<String> of(
            List<NodeView> nodes, SchedulerConfig config, PlacementRules rules, Set<String> current) {
        if (nodes.stream().allMatch(node -> node.region().isEmpty())) {
            return Set.of();
        }
        List<NodeView> members =
                nodes.stream().filter(node -> node.state() != NodeState.REVOKED).toList();
        Set<String> kept = current.stream()
                .filter(region -> !isExcluded(members, rules, region))
                .collect(Collectors.toSet());
        if (!kept.isEmpty()) {
            return kept;
        }
        String preferred = defaultRegion(nodes, config);
        return isExcluded(members, rules, preferred)
                ? members.stream()
                        .filter(rules::admits)
                        .min(Comparator.comparing(NodeView::id))
                        .map(node -> Set.of(node.region()))
                        .orElse(Set.of())
                : Set.of(preferred);
    }

    /** Returns the allowed regions of a process. Instances that are stopping count only if no other is left. */
    public static Set<String> of(
            Snapshot snapshot, SchedulerConfig config, PlacementRules rules, List<InstanceView> instances) {
        List<InstanceView> running = instances.stream()
                .filter(instance -> instance.desired() == DesiredState.RUNNING)
                .toList();
        Set<String> current = (running.isEmpty() ? instances : running)
                .stream()
                        .flatMap(instance -> snapshot.node(instance.nodeId()).stream())
                        .map(NodeView::region)
                        .collect(Collectors.toSet());
        return of(snapshot.nodes(), config, rules, current);
    }

    /** Returns the configured region, or else that of the oldest node. */
    public static String defaultRegion(List<NodeView> nodes, SchedulerConfig config) {
        return !config.defaultRegion().isEmpty()
                ? config.defaultRegion()
                : nodes.stream()
                        .filter(node -> node.state() != NodeState.REVOKED)
                        .min(Comparator.comparing(NodeView::id))
                        .map(NodeView::region)
                        .orElse("");
    }

    private static boolean isExcluded(List<NodeView> nodes, PlacementRules rules, String region) {
        List<NodeView> own =
                nodes.stream().filter(node -> node.region().equals(region)).toList();
        return !own.isEmpty() && own.stream().noneMatch(rules::admits);
    }

    /** Returns a phrase such as {@code in region fra}. */
    public static String describe(Set<String> regions) {
        return new TreeSet<>(regions)
                .stream()
                        .map(region -> region.isEmpty() ? "outside the regions" : "in region " + region)
                        .collect(Collectors.joining(" or "));
    }
}
