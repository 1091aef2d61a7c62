package dev.vt.scheduler.placement;

import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.LabelTerm;
import dev.vt.scheduler.view.NodeHealth;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.PlacementRules;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.SchedulerConfig;
import dev.vt.scheduler.view.Snapshot;
import dev.vt.scheduler.view.VolumeServer;
import dev.vt.scheduler.view.VolumeView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that pass the filters which are constant during a pass: activity, driver, architecture, capabilities,
 * volumes and labels.
 *
 * @param nodes node indexes in ascending order; empty exactly if {@code blocked} is set
 * @param drivers the chosen driver for each of them
 * @param overheadBytes the driver's overhead for each of them
 */
record Candidates(int[] nodes, String[] drivers, long[] overheadBytes, Placement.@Nullable Blocked blocked) {

    /** Computes candidates and caches them by requirements, so that most passes filter the nodes only once. */
    static final class Source {
        private final Snapshot snapshot;
        private final SchedulerConfig config;
        private final Function<String, Optional<String>> volumeHolder;
        private final Map<Signature, Candidates> known = new HashMap<>();

        /** The verdicts on the nodes that the running filter has removed; null unless they were asked for. */
        private @Nullable List<Explanation.Verdict> rejected;

        /** @param volumeHolder the live instance of the snapshot that holds a volume */
        Source(Snapshot snapshot, SchedulerConfig config, Function<String, Optional<String>> volumeHolder) {
            this.snapshot = snapshot;
            this.config = config;
            this.volumeHolder = volumeHolder;
        }

        /** @param leavingId an instance whose hold on volumes does not count; empty: none */
        Candidates of(GroupKey group, GroupSpec spec, String leavingId) {
            if (spec.inPlace() || spec.sharesVolumes() || spec.placement().vm() != null) {
                return filter(group, spec, leavingId);
            }
            Signature signature = new Signature(
                    spec.driver(),
                    spec.resources(),
                    spec.architectures(),
                    spec.capabilities(),
                    spec.placement().require(),
                    spec.placement().regions());
            Candidates candidates = known.get(signature);
            if (candidates == null) {
                candidates = filter(group, spec, leavingId);
                known.put(signature, candidates);
            }
            return candidates;
        }

        /** Like {@link #of}, and adds a verdict on each node that is not a candidate. */
        Candidates traced(GroupKey group, GroupSpec spec, String leavingId, List<Explanation.Verdict> verdicts) {
            rejected = verdicts;
            try {
                return filter(group, spec, leavingId);
            } finally {
                rejected = null;
            }
        }

        private Candidates filter(GroupKey group, GroupSpec spec, String leavingId) {
            List<Integer> left =
                    IntStream.range(0, snapshot.nodes().size()).boxed().toList();
            PlacementRules.Standalone vm = spec.placement().vm();
            String only = vm == null ? null : vm.onlyNodeId();
            if (only != null) {
                left = keep(
                        left,
                        node -> node.id().equals(only),
                        Reasons.OTHER_NODE_REQUIRED,
                        node -> "the VM must be placed on "
                                + snapshot.node(only).map(NodeView::name).orElse(only));
            }
            Set<String> regions =
                    spec.sharesVolumes() ? Set.of() : spec.placement().regions();
            if (!regions.isEmpty()) {
                left = keep(
                        left,
                        node -> regions.contains(node.region()),
                        Reasons.OTHER_REGION,
                        node -> "the workload belongs " + HomeRegions.describe(regions));
            }
            boolean cutOff = !regions.isEmpty()
                    && left.stream().anyMatch(node -> snapshot.nodes().get(node).cutOff());
            left = keep(left, NodeView::acceptsWork, Reasons.NO_NODES_ACTIVE, Source::unavailable);
            if (left.isEmpty()) {
                String where = regions.isEmpty() ? "" : HomeRegions.describe(regions) + " ";
                return cutOff
                        ? blocked(Reasons.REGION_UNREACHABLE, "the nodes " + where + "are unreachable")
                        : blocked(Reasons.NO_NODES_ACTIVE, "no node " + where + "is active and online");
            }
            boolean tooManyVcpus = left.stream()
                    .flatMap(node -> snapshot.nodes().get(node).drivers().stream())
                    .anyMatch(driver -> !driver.hasVcpusFor(spec.resources()));
            left = keep(
                    left,
                    node -> archFits(spec, node),
                    Reasons.NO_NODE_DRIVER,
                    node -> "the image is not built for " + node.arch());
            left = keep(
                    left,
                    node -> driver(spec, node) != null,
                    Reasons.NO_NODE_DRIVER,
                    node -> "the node has no " + (spec.driver() == null ? "" : spec.driver() + " ")
                            + "driver that supports the workload's vCPUs and volumes");
            if (left.isEmpty()) {
                return blocked(
                        Reasons.NO_NODE_DRIVER,
                        "no active node runs " + (spec.driver() == null ? "instances" : spec.driver())
                                + (tooManyVcpus
                                        ? " with "
                                                + Math.ceilDiv(spec.resources().cpuMillis(), 1000) + " vCPUs"
                                        : "")
                                + (spec.inPlace() ? " with " + spec.volumeIds().size() + " volumes on " : " on ")
                                + (spec.architectures().isEmpty()
                                        ? "any architecture"
                                        : String.join(" or ", spec.architectures())));
            }
            for (String capability : spec.capabilities()) {
                left = keep(
                        left,
                        node -> node.capabilities().contains(capability),
                        Reasons.MISSING_PREFIX + capability,
                        node -> MissingCapability.of(capability).onNode(node.name()));
                if (left.isEmpty()) {
                    return blocked(
                            Reasons.MISSING_PREFIX + capability,
                            MissingCapability.of(capability).onAllNodes());
                }
            }
            if (spec.inPlace()) {
                String home = null;
                for (String volumeId : spec.volumeIds()) {
                    Optional<VolumeView> volume = snapshot.volume(volumeId);
                    if (volume.isEmpty()
                            || (home != null && !home.equals(volume.get().homeNodeId()))) {
                        return blocked(Reasons.VOLUME_CONSTRAINTS_INVALID, "the volumes are not all on one node");
                    }
                    home = volume.get().homeNodeId();
                }
                String homeNode = home;
                left = keep(
                        left,
                        node -> node.id().equals(homeNode),
                        Reasons.VOLUME_LOCALITY_NO_NODE,
                        node -> "the volumes are on " + homeNode);
                if (left.isEmpty()) {
                    return homeBlocked(String.valueOf(homeNode));
                }
                for (String volumeId : spec.volumeIds()) {
                    if (!snapshot.volume(volumeId).map(VolumeView::usable).orElse(false)) {
                        return blocked(Reasons.VOLUME_NOT_READY, volumeId + " is still being created, or has failed");
                    }
                    Optional<String> holder = volumeHolder.apply(volumeId);
                    if (holder.isPresent() && !holder.get().equals(leavingId)) {
                        return blocked(Reasons.VOLUME_IN_USE, volumeId + " is held by " + holder.get());
                    }
                }
            }
            if (spec.sharesVolumes()) {
                VolumeServer server = VolumeServer.of(snapshot, group.envId())
                        .filter(VolumeServer::ready)
                        .orElse(null);
                if (server == null) {
                    return blocked(Reasons.VOLUME_NOT_READY, VolumeServer.WAITING);
                }
                left = keep(
                        left,
                        node -> node.id().equals(server.nodeId()),
                        Reasons.VOLUME_LOCALITY_NO_NODE,
                        node -> "the shared volumes are on " + server.nodeId());
                if (left.isEmpty()) {
                    return spec.inPlace()
                            ? blocked(
                                    Reasons.VOLUME_CONSTRAINTS_INVALID,
                                    "the private and the shared volumes are on different nodes")
                            : homeBlocked(server.nodeId());
                }
            }
            if (vm != null) {
                left = keepUnless(left, vm, Reasons.NETWORK_UNAVAILABLE);
                if (left.isEmpty()) {
                    return blocked(
                            Reasons.NETWORK_UNAVAILABLE,
                            "no candidate has the bridge or interface of the VM's bridged network");
                }
                left = keepUnless(left, vm, Reasons.POOL_UNAVAILABLE);
                if (left.isEmpty()) {
                    return blocked(Reasons.POOL_UNAVAILABLE, "no candidate can store the VM's data disks");
                }
                left = keepUnless(left, vm, Reasons.MIGRATION_INCOMPATIBLE);
                if (left.isEmpty()) {
                    return blocked(
                            Reasons.MIGRATION_INCOMPATIBLE,
                            "no candidate has a CPU and VMM on which the running VM can continue; it can move once it is stopped");
                }
            }
            for (LabelTerm term : spec.placement().require()) {
                left = keep(
                        left,
                        node -> term.holds(node.labels()),
                        Reasons.NO_NODE_MATCHES,
                        node -> "the labels do not match " + term);
                if (left.isEmpty()) {
                    return blocked(Reasons.NO_NODE_MATCHES, "no candidate matches " + term);
                }
            }
            return accepted(spec, left);
        }

        private List<Integer> keepUnless(List<Integer> left, PlacementRules.Standalone vm, String reason) {
            Function<NodeView, Optional<String>> exclusion =
                    node -> Optional.ofNullable(vm.excluded().get(node.id()))
                            .filter(found -> found.reason().equals(reason))
                            .map(PlacementRules.Exclusion::detail);
            return keep(
                    left,
                    node -> exclusion.apply(node).isEmpty(),
                    reason,
                    node -> exclusion.apply(node).orElseThrow());
        }

        private Candidates homeBlocked(String homeNode) {
            Optional<NodeView> home = snapshot.node(homeNode);
            boolean silent = home.isEmpty() || home.get().health() == NodeHealth.OFFLINE;
            return silent
                    ? blocked(Reasons.VOLUME_HOME_NODE_OFFLINE, homeNode + " holds the volumes and is offline")
                    : blocked(
                            Reasons.VOLUME_LOCALITY_NO_NODE,
                            homeNode + " holds the volumes and accepts no new instances");
        }

        private Candidates accepted(GroupSpec spec, List<Integer> left) {
            int[] nodes = new int[left.size()];
            String[] drivers = new String[nodes.length];
            long[] overhead = new long[nodes.length];
            for (int i = 0; i < nodes.length; i++) {
                nodes[i] = left.get(i);
                NodeView.DriverView driver = driver(spec, snapshot.nodes().get(nodes[i]));
                if (driver == null) {
                    throw new IllegalStateException("a candidate without driver passed the filter");
                }
                drivers[i] = driver.name();
                overhead[i] = config.overheadBytes(driver, spec.resources().memoryBytes());
            }
            return new Candidates(nodes, drivers, overhead, null);
        }

        private List<Integer> keep(
                List<Integer> left, Predicate<NodeView> condition, String reason, Function<NodeView, String> detail) {
            List<Integer> kept = new ArrayList<>(left.size());
            for (int index : left) {
                NodeView node = snapshot.nodes().get(index);
                if (condition.test(node)) {
                    kept.add(index);
                } else if (rejected != null) {
                    rejected.add(new Explanation.Rejected(node.id(), reason, detail.apply(node)));
                }
            }
            return kept;
        }

        private static String unavailable(NodeView node) {
            if (node.state() != NodeState.ACTIVE || node.health() != NodeHealth.ONLINE) {
                Enum<?> status = node.state() != NodeState.ACTIVE ? node.state() : node.health();
                return "the node is " + status.name().toLowerCase(Locale.ROOT);
            }
            return "the node is fenced";
        }

        private NodeView.@Nullable DriverView driver(GroupSpec spec, NodeView node) {
            if (spec.driver() != null) {
                return named(node, spec.driver(), spec);
            }
            for (String name : config.driverOrder()) {
                NodeView.DriverView driver = named(node, name, spec);
                if (driver != null) {
                    return driver;
                }
            }
            return null;
        }

        private static NodeView.@Nullable DriverView named(NodeView node, String name, GroupSpec spec) {
            for (NodeView.DriverView driver : node.drivers()) {
                if (driver.name().equals(name)
                        && driver.maxVolumes() >= spec.volumeIds().size()
                        && driver.hasVcpusFor(spec.resources())) {
                    return driver;
                }
            }
            return null;
        }

        private static boolean archFits(GroupSpec spec, NodeView node) {
            return spec.architectures().isEmpty() || spec.architectures().contains(node.arch());
        }

        private static Candidates blocked(String reason, String detail) {
            return new Candidates(new int[0], new String[0], new long[0], new Placement.Blocked(reason, detail));
        }

        private record Signature(
                @Nullable String driver,
                Resources resources,
                List<String> architectures,
                List<String> capabilities,
                List<LabelTerm> require,
                Set<String> regions) {}
    }
}
