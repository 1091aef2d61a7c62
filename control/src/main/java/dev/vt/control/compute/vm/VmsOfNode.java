package dev.vt.control.compute.vm;

import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmDecider;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.fleet.node.NodeWorkloads;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;

/**
 * Lists the VMs of a node that is being deleted, and marks them lost. A concurrent placement changes the node's
 * reservation row, which rejects the deletion. Thread-safe.
 */
public final class VmsOfNode implements NodeWorkloads {
    /** Leaves space in the batch for the other events of the deletion. */
    private static final int MAX_VMS = 40;

    private final StateReader state;

    public VmsOfNode(StateReader state) {
        this.state = state;
    }

    @Override
    public List<String> on(Draft draft, String nodeId) {
        return notLost(nodeId).stream().map(Vm::id).toList();
    }

    /** Omits VMs that are already marked lost. */
    private List<Vm> notLost(String nodeId) {
        return state.read(handle -> Vms.on(handle, nodeId)).stream()
                .filter(vm -> !VmDecider.NODE_DELETED.equals(vm.reasonCode()))
                .toList();
    }

    @Override
    public void lose(Draft draft, String nodeId) {
        if (notLost(nodeId).size() > MAX_VMS) {
            draft.refuse(Problem.of(ErrorCode.IN_USE, "the node has more than " + MAX_VMS + " VMs")
                    .withHint("vt nodes restore " + nodeId));
            return;
        }
        loseSome(draft, nodeId);
    }

    @Override
    public void loseSome(Draft draft, String nodeId) {
        for (Vm vm : notLost(nodeId).stream().limit(MAX_VMS).toList()) {
            draft.expect(vm.key(), vm.row().resourceVersion());
            draft.decided(VmDecider.decide(vm.state(), new VmCommand.Lose()), event -> Vm.encode(vm.id(), event));
            if (vm.status() == VmStatus.DELETING) {
                draft.require(new Precondition.ReleaseAll(vm.key()));
            }
        }
    }
}
