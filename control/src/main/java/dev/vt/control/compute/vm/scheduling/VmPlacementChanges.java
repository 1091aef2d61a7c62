package dev.vt.control.compute.vm.scheduling;

import dev.vt.control.compute.placement.VmPlacements;
import dev.vt.control.compute.policy.Policies;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmPlacementSettings;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.placement.Explanation;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.vm.VmDemand;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Validates the placement settings in requests, and adds their changes to a draft. Thread-safe. */
public final class VmPlacementChanges {
    private final StateReader state;
    private final VmPlacements placements;

    public VmPlacementChanges(StateReader state, VmPlacements placements) {
        this.state = state;
        this.placements = placements;
    }

    /** Returns false if the settings are unchanged. */
    public boolean set(Draft draft, String vmId, VmPlacementSettings old, VmPlacementSettings wanted) {
        if (wanted.equals(old)) {
            return false;
        }
        String policy = wanted.policy();
        if (policy != null) {
            new Checks().name("/policy", policy).done();
            state.read(Policies::read).require(draft, policy);
        }
        String nodeId = wanted.nodeId();
        if (nodeId != null && !nodeId.equals(old.nodeId())) {
            new Checks().id("/node_id", nodeId, "node").done();
            if (state.read(handle -> Nodes.find(handle, nodeId))
                    .filter(node -> !node.deleted())
                    .isEmpty()) {
                draft.refuse(Problem.of(ErrorCode.NOT_FOUND, "node " + nodeId + " does not exist")
                        .withHint("vt nodes list"));
            }
        }
        draft.append(Vm.encode(vmId, new VmEvent.PlacementSet(wanted)));
        return true;
    }

    /**
     * Sets the settings of a new VM that copies the disk of another, and so is created on that one's node.
     *
     * @param start whether it is to start immediately; the draft is then refused if a rule excludes the node
     */
    public void setOnCopy(
            Draft draft, String vmId, VmDefinition vm, Vm source, VmPlacementSettings wanted, boolean start) {
        VmLocation home = Objects.requireNonNull(source.place());
        String fix = "create it without --node and --start, then move it: vt vms migrate " + vm.name() + " --to NODE";
        set(draft, vmId, VmPlacementSettings.NONE, wanted.lasting());
        if (wanted.nodeId() != null && !wanted.nodeId().equals(home.nodeId())) {
            draft.refuse(Problem.of(
                            ErrorCode.NODE_NOT_ELIGIBLE,
                            "a copy is created on the node that has the disk of " + source.name() + ", "
                                    + home.nodeId())
                    .withHint(fix));
        } else if (start) {
            violation(vmId, vm, wanted, home)
                    .ifPresent(cause -> draft.refuse(Problem.of(
                                    ErrorCode.NODE_NOT_ELIGIBLE,
                                    "the VM cannot start on the node that has the disk of " + source.name() + ": "
                                            + cause)
                            .withHint(fix)));
        }
    }

    /** Refuses the start of a stopped VM if a rule excludes the node that has its disk. The scheduler checks the rules again. */
    public void checkStart(Draft draft, Vm vm) {
        VmLocation home = vm.place();
        if (home != null && vm.status() == VmStatus.STOPPED && vm.operation() == null) {
            violation(vm.id(), vm.definition(), vm.placement(), home)
                    .ifPresent(cause -> draft.refuse(Problem.of(
                                    ErrorCode.NODE_NOT_ELIGIBLE,
                                    "VM " + vm.name() + " cannot start on the node that has its disk: " + cause)
                            .withHint("move it first: vt vms migrate " + vm.name() + " --to NODE")));
        }
    }

    /** Returns the hard rule that a start on the node would break, and what breaks it. */
    private Optional<String> violation(String vmId, VmDefinition vm, VmPlacementSettings settings, VmLocation home) {
        VmPlacements.View view = placements.read();
        VmDemand demand = new VmDemand(
                vmId,
                vm.name(),
                vm.labels(),
                view.policies().named(settings.policy()),
                Resources.NONE,
                home.driver(),
                List.of(),
                List.of(),
                home.nodeId());
        Explanation found = view.planner().explain(demand, Set.of());
        return found.of(home.nodeId()).orElse(null) instanceof Explanation.Rejected rejected
                        && rejected.reason().equals(Reasons.POLICY_VIOLATED)
                ? Optional.of(rejected.detail())
                : Optional.empty();
    }
}
