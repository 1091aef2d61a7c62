package dev.vt.control.compute.vm.scheduling;

import dev.vt.api.node.PlannedVm;
import dev.vt.control.compute.placement.VmPlacements;
import dev.vt.control.compute.vm.MovableVm;
import dev.vt.control.compute.vm.PlacementVms;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.VmOperations;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmImage;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmState;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.DiskSpace;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.placement.Explanation;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.PlacementRules.Exclusion;
import dev.vt.scheduler.view.Policy;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.Strategy;
import dev.vt.scheduler.vm.VmDemand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Starts migrations, and reports which VMs can move. Users, drains and the rebalancer all move VMs through it. Thread-safe. */
public final class VmMoves {
    private static final String LIVE_MIGRATION = "live_migration";
    private static final String OLD_AGENT = "the agent of the VM's node is too old to migrate snapshots";

    private final StateReader state;
    private final Vms vms;
    private final VmOperations operations;
    private final VmPlacements placements;
    private final DiskSpace diskSpace;
    private final Heartbeats heartbeats;

    public VmMoves(
            StateReader state,
            Vms vms,
            VmOperations operations,
            VmPlacements placements,
            DiskSpace diskSpace,
            Heartbeats heartbeats) {
        this.state = state;
        this.vms = vms;
        this.operations = operations;
        this.placements = placements;
        this.diskSpace = diskSpace;
        this.heartbeats = heartbeats;
    }

    /**
     * The cluster at one time.
     *
     * @param vms sorted by id
     */
    public record Survey(VmPlacements.View view, List<MovableVm> vms) {
        public Survey {
            vms = List.copyOf(vms);
        }
    }

    /** The placement of one VM, with the verdict on every node. */
    public record Explained(Vm vm, Policy policy, Strategy strategy, Explanation explanation) {}

    public Survey survey() {
        VmPlacements.View view = placements.read();
        Map<String, Node> nodes = state.read(Nodes::all).stream().collect(Collectors.toMap(Node::id, node -> node));
        Map<String, List<MovableVm.Migration>> migrations = operations.latestMigrations();
        Set<String> withSnapshots = operations.vmsWithSnapshots();
        LiveTargets targets = new LiveTargets(nodes.values(), heartbeats);
        List<MovableVm> all = new ArrayList<>();
        for (Vm vm : vms.all()) {
            VmLocation place = vm.place();
            Node node = place == null ? null : nodes.get(place.nodeId());
            if (place != null && node != null) {
                all.add(new MovableVm(
                        place.nodeId(),
                        vm.definition().isTemplate(),
                        PlacementVms.reservesMemory(vm),
                        demand(
                                view,
                                targets,
                                vm,
                                place,
                                moveCapabilities(
                                        vm, migratesLive(node, place.driver()), withSnapshots.contains(vm.id()))),
                        PlacementVms.reserved(vm, place),
                        PlacementVms.target(vm),
                        busy(vm),
                        obstacle(vm, place, node, withSnapshots.contains(vm.id())),
                        migrations.getOrDefault(vm.id(), List.of())));
            }
        }
        return new Survey(view, all);
    }

    /** Returns the capabilities that a node needs to receive the VM. */
    private static List<String> moveCapabilities(Vm vm, boolean live, boolean hasSnapshots) {
        List<String> capabilities = new ArrayList<>(vm.capabilities());
        if (vm.status() == VmStatus.RUNNING && live) {
            capabilities.add(LIVE_MIGRATION);
        }
        if (hasSnapshots) {
            capabilities.add(PlannedVm.SNAPSHOT_MIGRATION);
        }
        return capabilities;
    }

    private VmDemand demand(
            VmPlacements.View view, LiveTargets targets, Vm vm, VmLocation place, List<String> capabilities) {
        Map<String, Exclusion> excluded = new HashMap<>();
        if (vm.status() == VmStatus.RUNNING) {
            targets.obstacles(place, vm.nested())
                    .forEach((nodeId, obstacle) ->
                            excluded.put(nodeId, new Exclusion(Reasons.MIGRATION_INCOMPATIBLE, obstacle.detail())));
        }
        diskSpace
                .refusals(vms.disks(vm.id()))
                .forEach((nodeId, problem) ->
                        excluded.put(nodeId, new Exclusion(Reasons.POOL_UNAVAILABLE, problem.detail())));
        excluded.remove(place.nodeId());
        excluded.putAll(view.withoutNetworks(vm.id()));
        return new VmDemand(
                vm.id(),
                vm.name(),
                vm.definition().labels(),
                view.policies().named(vm.placement().policy()),
                vm.definition().resources(),
                place.driver(),
                vm.definition().image().architectures(),
                capabilities,
                null,
                excluded);
    }

    private LiveTargets liveTargets() {
        return new LiveTargets(state.read(Nodes::all), heartbeats);
    }

    private static @Nullable String busy(Vm vm) {
        VmOperation operation = vm.operation();
        if (operation != null) {
            return "operation " + operation.id() + " (" + operation.kind().word() + ") is running";
        }
        return switch (vm.status()) {
            case CREATING, STARTING, STOPPING, DELETING ->
                "it is " + vm.status().word();
            default -> null;
        };
    }

    private static MovableVm.@Nullable Obstacle obstacle(Vm vm, VmLocation place, Node node, boolean hasSnapshots) {
        String name = vm.name();
        if (vm.definition().isTemplate()) {
            return new MovableVm.Obstacle(
                    "template",
                    "a template cannot be migrated",
                    "if it is no longer needed: vt vms templates delete " + name);
        }
        if (hasSnapshots && !offers(node, place.driver(), PlannedVm.SNAPSHOT_MIGRATION)) {
            return new MovableVm.Obstacle("has_snapshots", OLD_AGENT, upgradeOrDelete(vm));
        }
        return switch (vm.status()) {
            case PAUSED ->
                new MovableVm.Obstacle("vm_state", "a paused VM cannot be migrated", "vt vms resume " + name);
            case ERROR, SCHEDULING ->
                new MovableVm.Obstacle(
                        "vm_state",
                        "a VM in the state " + vm.status().word() + " cannot be migrated",
                        "vt vms stop " + name);
            case RUNNING ->
                migratesLive(node, place.driver())
                        ? null
                        : new MovableVm.Obstacle(
                                "live_migration_unsupported",
                                "the driver " + place.driver() + " cannot migrate a running VM",
                                "it can move once it is stopped: vt vms stop " + name);
            default -> null;
        };
    }

    private static String upgradeOrDelete(Vm vm) {
        return "upgrade the agent, or delete them: vt vms snapshots list " + vm.name();
    }

    private static boolean migratesLive(Node node, String driverName) {
        return offers(node, driverName, LIVE_MIGRATION);
    }

    private static boolean offers(Node node, String driverName, String capability) {
        return node.inventory().drivers().stream()
                .anyMatch(driver -> driver.name().equals(driverName)
                        && driver.capabilities() != null
                        && driver.capabilities().contains(capability));
    }

    /** Returns the names of the VMs that have the policy. */
    public List<String> using(String policy) {
        return vms.all().stream()
                .filter(vm ->
                        !vm.row().deleted() && policy.equals(vm.placement().policy()))
                .map(Vm::name)
                .toList();
    }

    /** For a VM that waits for a node, explains the scheduler's decision. For any other, explains where it would be placed now. */
    public Optional<Explained> explain(String vmId) {
        return vms.find(vmId)
                .filter(vm -> !vm.row().deleted() && !vm.definition().isTemplate())
                .map(vm -> {
                    VmPlacements.View view = placements.read();
                    VmLocation place = vm.place();
                    Explanation explanation = place == null || vm.status() == VmStatus.SCHEDULING
                            ? view.explain(VmScheduler.wanted(vm, vms.disks(vm.id())))
                            : view.planner()
                                    .without(vm.id(), place.nodeId(), PlacementVms.reserved(vm, place))
                                    .explain(demand(view, liveTargets(), vm, place, vm.capabilities()), Set.of());
                    Policy policy = view.policies().named(vm.placement().policy());
                    return new Explained(
                            vm, policy, policy.strategyOr(view.planner().strategy()), explanation);
                });
    }

    /**
     * Adds a migration that a planner has chosen. The caller guards the draft with the view that it planned on.
     *
     * @return the id of the operation
     */
    public String begin(Draft draft, MovableVm planned, String nodeId) {
        Vm vm = current(draft, planned);
        String operationId = draft.newId("op");
        begin(draft, vm, operationId, nodeId);
        return operationId;
    }

    /** Adds the request to shut the VM down. */
    public void stop(Draft draft, MovableVm planned) {
        Vm vm = current(draft, planned);
        Vm.decide(draft, vm.id(), vm.state(), new VmCommand.Stop(null));
    }

    private Vm current(Draft draft, MovableVm planned) {
        Vm vm = vms.find(planned.id()).orElseThrow();
        VmLocation place = vm.place();
        draft.expect(vm.key(), vm.row().resourceVersion());
        if (place == null
                || !place.nodeId().equals(planned.nodeId())
                || PlacementVms.reservesMemory(vm) != planned.running()) {
            draft.refuse(Problem.of(
                    ErrorCode.CONCURRENT_UPDATE, "VM " + vm.name() + " changed while its move was being planned"));
        }
        return vm;
    }

    /** Adds a migration to a node that a user has chosen, or refuses the draft. Returns whether the VM's state allows a migration. */
    public boolean beginOnRequest(Draft draft, Vm vm, String operationId, String nodeId) {
        VmLocation place = vm.place();
        if (!begin(draft, vm, operationId, nodeId) || place == null) {
            return false;
        }
        VmPlacements.View view = placements.read();
        view.guard(draft);
        Resources size = vm.definition().resources();
        VmImage image = vm.definition().image();
        Placement found = view.place(new VmPlacements.Wanted(
                vm.id(),
                new Resources(0, PlacementVms.reservesMemory(vm) ? size.memoryBytes() : 0, size.diskBytes()),
                place.driver(),
                image.architectures(),
                moveCapabilities(vm, false, operations.newestSnapshot(vm.id()).isPresent()),
                nodeId));
        if (found instanceof Placement.Blocked(String reason, String detail)) {
            draft.refuse(Problem.of(
                            ErrorCode.NODE_NOT_ELIGIBLE,
                            "VM " + vm.name() + " cannot move to " + detail + " (" + reason + ")")
                    .withHint("vt placement explain vm/" + vm.name()));
        } else if (vm.status() == VmStatus.RUNNING) {
            LiveTargets.Obstacle obstacle =
                    liveTargets().obstacles(place, vm.nested()).get(nodeId);
            if (obstacle != null && obstacle.certain()) {
                draft.refuse(Problem.of(
                                ErrorCode.NODE_NOT_ELIGIBLE,
                                "VM " + vm.name() + " cannot move to " + nodeId + " while it runs: " + obstacle.detail()
                                        + " (" + Reasons.MIGRATION_INCOMPATIBLE + ")")
                        .withHint("vt vms stop " + vm.name() + " --wait && vt vms migrate " + vm.name() + " --to "
                                + nodeId));
            }
        }
        return true;
    }

    private boolean begin(Draft draft, Vm vm, String operationId, String nodeId) {
        VmState after = Vm.decide(
                draft, vm.id(), vm.state(), new VmCommand.Begin(VmOperation.migrate(operationId, nodeId), null));
        if (vm.place() instanceof VmLocation place
                && operations.newestSnapshot(vm.id()).isPresent()
                && state.read(handle -> Nodes.find(handle, place.nodeId()))
                        .filter(node -> offers(node, place.driver(), PlannedVm.SNAPSHOT_MIGRATION))
                        .isEmpty()) {
            draft.refuse(Problem.of(ErrorCode.IN_USE, OLD_AGENT).withHint(upgradeOrDelete(vm)));
        } else if (operations.isIncoming(vm.id(), nodeId).isPresent()) {
            draft.refuse(
                    Problem.of(ErrorCode.IN_USE, "the target node has not yet freed its previous copy of the VM's disk")
                            .withHint("try again in a moment"));
        }
        if (PlacementVms.reservesMemory(vm)) {
            // Without the driver's overhead, which may differ from the one that the planner assumed.
            placements.requireMemory(draft, nodeId, vm.definition().resources().memoryBytes());
        }
        diskSpace.reserve(draft, nodeId, vms.disks(vm.id()));
        return !after.equals(vm.state());
    }
}
