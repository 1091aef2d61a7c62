package dev.vt.scheduler.vm;

import dev.vt.scheduler.placement.Explanation;
import dev.vt.scheduler.placement.HomeRegions;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.placement.Placer;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.PlacementRules;
import dev.vt.scheduler.view.Resident;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.RespreadView;
import dev.vt.scheduler.view.RestartPolicy;
import dev.vt.scheduler.view.RolloutRules;
import dev.vt.scheduler.view.SchedulerConfig;
import dev.vt.scheduler.view.Snapshot;
import dev.vt.scheduler.view.Strategy;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Places a VM as a group of one in a given state of the cluster. Immutable: a change of that state returns a new planner.
 *
 * @param strategy for VMs whose policy names none
 * @param vmRegions the region of each VM that has been placed, by id
 */
public record VmPlanner(
        List<NodeView> nodes,
        List<Resident> residents,
        SchedulerConfig config,
        Strategy strategy,
        Map<String, String> vmRegions) {
    public VmPlanner {
        nodes = List.copyOf(nodes);
        residents = List.copyOf(residents);
        vmRegions = Map.copyOf(vmRegions);
    }

    /** Creates a planner that knows no VM's region. */
    public VmPlanner(List<NodeView> nodes, List<Resident> residents, SchedulerConfig config, Strategy strategy) {
        this(nodes, residents, config, strategy, Map.of());
    }

    public Placement place(VmDemand vm) {
        return explain(vm, Set.of()).decision();
    }

    /** @param avoid nodes to use only if no other fits */
    public Explanation explain(VmDemand vm, Set<String> avoid) {
        List<Resident> others = others(vm);
        GroupSpec spec = inRegion(vm, spec(vm));
        // VMs with the same policy are spread like the instances of one process.
        List<String> peers = spec.strategy() != Strategy.SPREAD
                ? List.of()
                : others.stream()
                        .filter(other -> other.isVmWith(vm.policy()))
                        .map(Resident::nodeId)
                        .toList();
        GroupView group = new GroupView(
                new GroupKey("", vm.id()),
                "",
                0,
                spec,
                OptionalInt.of(1),
                1,
                false,
                List.of(),
                List.of(),
                null,
                List.of());
        Snapshot snapshot =
                Snapshot.of(nodes, List.of(), List.of(), List.of(), Set.of()).with(others, RespreadView.OFF);
        return new Placer(snapshot, config).explain(group, spec, peers, avoid, null);
    }

    /** A VM leaves its region only for a node that an operator names. */
    private GroupSpec inRegion(VmDemand vm, GroupSpec spec) {
        String region = vmRegions.get(vm.id());
        return vm.onlyNodeId() != null
                ? spec
                : spec.within(
                        HomeRegions.of(nodes, config, spec.placement(), region == null ? Set.of() : Set.of(region)));
    }

    private List<Resident> others(VmDemand vm) {
        return residents.stream().filter(each -> !each.id().equals(vm.id())).toList();
    }

    /** Returns the state after the VM has arrived on a node. It stays a resident of its previous node, as during a migration. */
    public VmPlanner with(VmDemand vm, String nodeId, Resources reserved) {
        return new VmPlanner(
                adjusted(nodeId, reserved, 1),
                Stream.concat(residents.stream(), Stream.of(vm.on(nodeId))).toList(),
                config,
                strategy,
                vmRegions);
    }

    /** Returns the state without the VM, which has reserved these resources on the node. */
    public VmPlanner without(String vmId, String nodeId, Resources reserved) {
        return new VmPlanner(
                adjusted(nodeId, Resources.NONE.minus(reserved), reserved.memoryBytes() > 0 ? -1 : 0),
                residents.stream().filter(each -> !each.id().equals(vmId)).toList(),
                config,
                strategy,
                vmRegions);
    }

    /** Returns the state after a VM on the node has stopped and released these resources. */
    VmPlanner released(String nodeId, Resources reserved) {
        return new VmPlanner(
                adjusted(nodeId, Resources.NONE.minus(reserved), -1), residents, config, strategy, vmRegions);
    }

    private List<NodeView> adjusted(String nodeId, Resources resources, int workloads) {
        return nodes.stream()
                .map(node -> node.id().equals(nodeId) ? node.plus(resources, workloads) : node)
                .toList();
    }

    private GroupSpec spec(VmDemand vm) {
        return new GroupSpec(
                "",
                "",
                null,
                null,
                vm.driver(),
                vm.architectures(),
                vm.capabilities(),
                vm.resources(),
                PlacementRules.ofVm(
                        vm.policy(), new PlacementRules.Standalone(vm.labels(), vm.onlyNodeId(), vm.excluded())),
                vm.policy().strategyOr(strategy),
                RolloutRules.DEFAULT,
                RestartPolicy.NEVER,
                List.of(),
                0,
                false);
    }
}
