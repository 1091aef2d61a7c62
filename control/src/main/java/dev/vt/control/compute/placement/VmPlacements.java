package dev.vt.control.compute.placement;

import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.placement.Placer;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.LabelTerm;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.PlacementRules;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.RestartPolicy;
import dev.vt.scheduler.view.RolloutRules;
import dev.vt.scheduler.view.Snapshot;
import dev.vt.scheduler.view.Strategy;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses nodes for standalone VMs. Each VM is placed as a group of one, with the same filters and scoring as
 * instances. Thread-safe.
 */
public final class VmPlacements {
    /** The reason code for a VM whose disk is on a node that accepts no workloads. */
    public static final String HOME_OFFLINE = "disk_home_node_offline";

    /** A synthetic label that pins a VM to its home node. It exists only in the snapshots built here. */
    private static final String NODE_LABEL = "vt/node";

    private static final Set<String> HOME_UNAVAILABLE_REASONS =
            Set.of(Reasons.NO_NODES_ACTIVE, Reasons.NO_NODE_DRIVER, Reasons.NO_NODE_MATCHES);

    private final StateReader state;
    private final SnapshotReader snapshots;
    private final SchedulerSettings settings;

    VmPlacements(StateReader state, SnapshotReader snapshots, SchedulerSettings settings) {
        this.state = state;
        this.snapshots = snapshots;
        this.settings = settings;
    }

    /**
     * A VM that needs a node.
     *
     * @param architectures the architectures of its image; empty for any
     * @param capabilities the capabilities that a driver of the node must have
     * @param homeNodeId the node that has its disk; null if it has no disk yet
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

    /**
     * Places the VMs in the given order, each reducing the capacity left for the next. Returns the results by VM id.
     */
    public Map<String, Placement> place(List<Wanted> all) {
        List<NodeView> nodes = state.read(
                handle -> snapshots.nodes(handle, LogHead.read(handle).logTime()).stream()
                        .map(VmPlacements::named)
                        .toList());
        Placer placer = new Placer(Snapshot.of(nodes, List.of(), List.of(), List.of(), false), settings.get());
        Map<String, Placement> out = new LinkedHashMap<>();
        for (Wanted wanted : all) {
            GroupSpec spec = spec(wanted);
            out.put(wanted.vmId(), explained(wanted, placer.place(group(wanted, spec), spec, List.of(), Set.of())));
        }
        return out;
    }

    private static Placement explained(Wanted wanted, Placement found) {
        return wanted.homeNodeId() != null
                        && found instanceof Placement.Blocked(String reason, String detail)
                        && HOME_UNAVAILABLE_REASONS.contains(reason)
                ? new Placement.Blocked(
                        HOME_OFFLINE, wanted.homeNodeId() + " has the VM's disk but currently accepts no workloads")
                : found;
    }

    private static GroupView group(Wanted wanted, GroupSpec spec) {
        return new GroupView(
                new GroupKey("", wanted.vmId()), "", 0, spec, OptionalInt.of(1), 1, false, List.of(), List.of(), null);
    }

    private static GroupSpec spec(Wanted wanted) {
        List<LabelTerm> home = wanted.homeNodeId() == null
                ? List.of()
                : List.of(new LabelTerm(NODE_LABEL, wanted.homeNodeId(), false));
        return new GroupSpec(
                "",
                "",
                null,
                null,
                wanted.driver(),
                wanted.architectures(),
                wanted.capabilities(),
                wanted.resources(),
                new PlacementRules(home, List.of(), List.of(), List.of(), PlacementRules.NONE.spreadBy()),
                Strategy.MOST_FREE,
                RolloutRules.DEFAULT,
                RestartPolicy.NEVER,
                List.of(),
                0,
                false);
    }

    private static NodeView named(NodeView node) {
        Map<String, String> labels = new HashMap<>(node.labels());
        labels.put(NODE_LABEL, node.id());
        return new NodeView(
                node.id(),
                node.state(),
                node.health(),
                node.flapping(),
                node.clockSkew(),
                node.fenced(),
                node.drainForced(),
                labels,
                node.arch(),
                // The container driver has no persistent disk.
                node.drivers().stream()
                        .filter(driver -> !driver.name().equals("container"))
                        .toList(),
                node.capabilities(),
                node.physical(),
                node.used(),
                node.instances(),
                node.bootFailures(),
                node.addresses());
    }
}
