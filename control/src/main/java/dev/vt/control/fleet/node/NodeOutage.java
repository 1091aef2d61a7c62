package dev.vt.control.fleet.node;

import dev.vt.control.cluster.membership.ClusterCondition;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** A node that does not report to the servers. The last reported status of its workloads may no longer be true. */
public record NodeOutage(String nodeId, String nodeName, Kind kind) {
    /** The status that the API shows in place of a workload's last reported one. */
    public static final String UNKNOWN = "unknown";

    /** What is known about the node. */
    public enum Kind {
        SUSPECT,
        OFFLINE,
        FENCED,
        REVOKED;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the current outages by node id. */
    public static Map<String, NodeOutage> all(Handle handle) {
        Map<String, NodeOutage> outages = new TreeMap<>();
        Nodes.all(handle).forEach(node -> of(node).ifPresent(outage -> outages.put(node.id(), outage)));
        return outages;
    }

    public static Optional<NodeOutage> of(Node node) {
        return kind(node).map(kind -> new NodeOutage(node.id(), node.name(), kind));
    }

    private static Optional<Kind> kind(Node node) {
        if (node.state() == NodeState.Admission.ENROLLED) {
            return Optional.empty();
        }
        if (node.fenced()) {
            return Optional.of(Kind.FENCED);
        }
        if (node.state() == NodeState.Admission.REVOKED) {
            return Optional.of(Kind.REVOKED);
        }
        return switch (node.health()) {
            case ONLINE, DEGRADED -> Optional.empty();
            case SUSPECT -> Optional.of(Kind.SUSPECT);
            case OFFLINE -> Optional.of(Kind.OFFLINE);
        };
    }

    /** Returns one condition per unreachable region and per other unhealthy node. An operator revoked a revoked node, so it needs no attention. */
    public static List<ClusterCondition> conditions(Handle handle) {
        List<Node> nodes = Nodes.all(handle);
        Set<String> unreachable = RegionOutages.unreachable(nodes);
        Stream<ClusterCondition> regions = unreachable.stream()
                .map(region -> new ClusterCondition(
                        RegionOutages.REASON,
                        "region " + region + " is unreachable; to see what depends on it: vt regions impact " + region,
                        null));
        Stream<ClusterCondition> others = nodes.stream()
                .filter(node -> !(node.cutOff() && unreachable.contains(node.region())))
                .flatMap(node -> of(node).stream())
                .filter(outage -> outage.kind != Kind.REVOKED)
                .map(outage -> new ClusterCondition(
                        outage.reasonCode(),
                        outage.describe() + "; to see what depends on it: vt nodes impact " + outage.nodeName,
                        outage.nodeId));
        return Stream.concat(regions, others).toList();
    }

    /** Returns {@code node_suspect}, {@code node_offline}, {@code node_fenced} or {@code node_revoked}. */
    public String reasonCode() {
        return "node_" + kind.word();
    }

    /** Returns a phrase such as {@code node fra-1 is offline}. */
    public String describe() {
        return "node " + nodeName + " is " + kind.word();
    }
}
