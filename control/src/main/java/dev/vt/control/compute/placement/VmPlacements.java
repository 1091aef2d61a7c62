package dev.vt.control.compute.placement;

import dev.vt.control.compute.policy.Policies;
import dev.vt.control.compute.policy.SchedulerSettings;
import dev.vt.control.compute.reservation.VmLookup;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.scheduler.placement.Explanation;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.PlacementRules.Exclusion;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resident;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.vm.VmDemand;
import dev.vt.scheduler.vm.VmPlanner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Reads the state of the cluster for {@link VmPlanner}, which chooses nodes for standalone VMs. Thread-safe. */
public final class VmPlacements {
    /** The reason code for a VM whose disk is on a node that accepts no workloads. */
    public static final String HOME_OFFLINE = "disk_home_node_offline";

    /** The reason code for a VM that is to be placed on a certain other node, which accepts no workloads. */
    public static final String NODE_UNAVAILABLE = "requested_node_unavailable";

    private final StateReader state;
    private final SnapshotReader snapshots;
    private final SchedulerSettings settings;
    private final VmLookup vms;
    private final MemoryGuard memory;
    private final Networks networks;

    VmPlacements(
            StateReader state,
            SnapshotReader snapshots,
            SchedulerSettings settings,
            VmLookup vms,
            MemoryGuard memory,
            Networks networks) {
        this.state = state;
        this.snapshots = snapshots;
        this.settings = settings;
        this.vms = vms;
        this.memory = memory;
        this.networks = networks;
    }

    /** What the networks of VMs require of a node. */
    public interface Networks {
        /** Returns, by VM id and then by node id, why the node cannot connect the VM to its networks. */
        Map<String, Map<String, String>> obstacles(Handle handle, List<String> nodeIds);
    }

    /**
     * A VM that needs a node. Its labels and policy are looked up by its id, so no caller can bypass them.
     *
     * @param architectures the architectures of its image; empty for any
     * @param capabilities the capabilities that a driver of the node must have
     * @param homeNodeId the only node that may be chosen, such as the one that has its disk; null for any
     */
    public record Wanted(
            String vmId,
            Resources resources,
            @Nullable String driver,
            List<String> architectures,
            List<String> capabilities,
            @Nullable String homeNodeId) {
        public Wanted {
            capabilities = List.copyOf(capabilities);
            architectures = List.copyOf(architectures);
        }
    }

    /** Reads the current state. It reflects no later placement, so read it again after each. */
    public View read() {
        return state.read(handle -> {
            Policies policies = Policies.read(handle);
            Optional<Precondition> unmoved = policies.vmsUnmoved(handle);
            List<VmLookup.Located> located = vms.located(handle);
            List<Resident> residents = new ArrayList<>(Residents.ofVms(located, policies));
            if (policies.selectVms()) {
                residents.addAll(Residents.ofInstances(snapshots.all(handle).snapshot()));
            }
            List<NodeView> nodes = snapshots.nodes(handle, LogHead.read(handle).logTime()).stream()
                    // The container driver has no persistent disk.
                    .map(node -> node.withoutDriver("container"))
                    .toList();
            return new View(
                    new VmPlanner(nodes, residents, settings.get(), settings.vmStrategy(), regions(handle, located)),
                    policies,
                    located,
                    networks.obstacles(handle, nodes.stream().map(NodeView::id).toList()),
                    unmoved.orElse(null));
        });
    }

    /** A VM stays in the region of its last node, even if that node was deleted. A new copy starts in that of its source. */
    private Map<String, String> regions(Handle handle, List<VmLookup.Located> located) {
        Map<String, String> nodeIds = new HashMap<>();
        located.forEach(vm -> Optional.ofNullable(vm.nodeId())
                .or(() -> Optional.ofNullable(vm.sourceId()).flatMap(source -> vms.nodeOf(handle, source)))
                .ifPresent(nodeId -> nodeIds.put(vm.id(), nodeId)));
        Map<String, Node> nodes = Nodes.byId(handle, Set.copyOf(nodeIds.values()));
        Map<String, String> regions = new HashMap<>();
        nodeIds.forEach((vmId, nodeId) -> Optional.ofNullable(nodes.get(nodeId))
                .flatMap(Node::homeRegion)
                .ifPresent(region -> regions.put(vmId, region)));
        return regions;
    }

    /** Makes the draft fail unless the node still has this much memory free. */
    public void requireMemory(Draft draft, String nodeId, long bytes) {
        memory.preconditions(Map.of(nodeId, bytes)).forEach(draft::require);
    }

    /** The nodes, VMs and policies at one time. Immutable. */
    public static final class View {
        private final VmPlanner planner;
        private final Policies policies;
        private final Map<String, VmLookup.Located> vms;
        private final Map<String, Map<String, String>> networkObstacles;
        private final @Nullable Precondition unmoved;

        private View(
                VmPlanner planner,
                Policies policies,
                List<VmLookup.Located> vms,
                Map<String, Map<String, String>> networkObstacles,
                @Nullable Precondition unmoved) {
            this.planner = planner;
            this.policies = policies;
            this.vms = vms.stream().collect(Collectors.toMap(VmLookup.Located::id, vm -> vm));
            this.networkObstacles = networkObstacles;
            this.unmoved = unmoved;
        }

        public VmPlanner planner() {
            return planner;
        }

        public Policies policies() {
            return policies;
        }

        /** Makes the draft fail if another VM was placed or started to move since this view was read, because rules may depend on that. */
        public void guard(Draft draft) {
            if (unmoved != null) {
                draft.require(unmoved);
            }
        }

        public VmDemand demand(Wanted wanted) {
            VmLookup.Located vm = vms.get(wanted.vmId());
            return new VmDemand(
                    wanted.vmId(),
                    vm == null ? wanted.vmId() : vm.name(),
                    vm == null ? Map.of() : vm.labels(),
                    policies.named(vm == null ? null : vm.policy()),
                    wanted.resources(),
                    wanted.driver(),
                    wanted.architectures(),
                    wanted.capabilities(),
                    wanted.homeNodeId(),
                    withoutNetworks(wanted.vmId()));
        }

        /** Returns, by node id, the nodes that cannot connect the VM to its networks. */
        public Map<String, Exclusion> withoutNetworks(String vmId) {
            return networkObstacles.getOrDefault(vmId, Map.of()).entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, each -> new Exclusion(Reasons.NETWORK_UNAVAILABLE, each.getValue())));
        }

        public Placement place(Wanted wanted) {
            return explain(wanted).decision();
        }

        /** No rule applies to the disk of a template, or of a VM that does not exist yet; a VM's rules are checked when it starts. */
        public Explanation explain(Wanted wanted) {
            VmLookup.Located vm = vms.get(wanted.vmId());
            VmPlanner used = vm != null
                    ? planner
                    : new VmPlanner(planner.nodes(), List.of(), planner.config(), planner.strategy());
            Explanation found = used.explain(demand(wanted), Set.of());
            String only = wanted.homeNodeId();
            if (only == null || !(found.decision() instanceof Placement.Blocked blocked)) {
                return found;
            }
            boolean hasDisk = vm != null && only.equals(vm.nodeId());
            String name = planner.nodes().stream()
                    .filter(node -> node.id().equals(only))
                    .map(NodeView::name)
                    .findFirst()
                    .orElse(only);
            return new Explanation(onNode(name, hasDisk, blocked, found.of(only).orElse(null)), found.nodes());
        }

        /** Replaces the reason for all nodes with the more precise one for the only node that was considered. */
        private static Placement onNode(
                String node, boolean hasDisk, Placement.Blocked blocked, Explanation.@Nullable Verdict verdict) {
            String reason = blocked.reason();
            String detail = verdict instanceof Explanation.Rejected rejected ? rejected.detail() : blocked.detail();
            if (hasDisk && (reason.equals(Reasons.NO_NODES_ACTIVE) || reason.equals(Reasons.NO_NODE_DRIVER))) {
                return new Placement.Blocked(
                        HOME_OFFLINE,
                        node + " has the VM's disk but currently accepts no workloads; see vt nodes describe " + node);
            }
            return reason.equals(Reasons.NO_NODES_ACTIVE)
                    ? new Placement.Blocked(
                            NODE_UNAVAILABLE, node + ": " + (verdict == null ? "the node does not exist" : detail))
                    : new Placement.Blocked(reason, detail.startsWith(node + " ") ? detail : node + ": " + detail);
        }
    }
}
