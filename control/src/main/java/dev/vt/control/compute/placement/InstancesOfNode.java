package dev.vt.control.compute.placement;

import dev.vt.control.compute.instance.Instance;
import dev.vt.control.compute.instance.InstanceEvent;
import dev.vt.control.compute.instance.InstanceQueries;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.reservation.Reservations;
import dev.vt.control.fleet.node.NodeWorkloads;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.Reasons;
import java.util.List;

/** Lists and stops the instances of a node that is being deleted. Thread-safe. */
final class InstancesOfNode implements NodeWorkloads {
    /** Leaves space in the batch for the other events of the deletion. */
    private static final int MAX_INSTANCES = 120;

    private final StateReader state;

    InstancesOfNode(StateReader state) {
        this.state = state;
    }

    @Override
    public List<String> on(Draft draft, String nodeId) {
        draft.require(state.<Precondition>read(handle -> Reservations.unchanged(handle, nodeId)));
        return live(nodeId).stream().map(Instance::id).toList();
    }

    private List<Instance> live(String nodeId) {
        return state.read(handle -> InstanceQueries.notStoppedOn(handle, nodeId, MAX_INSTANCES + 1));
    }

    /** Records the instances as stopped, because the deleted node can no longer report that. */
    @Override
    public void lose(Draft draft, String nodeId) {
        if (live(nodeId).size() > MAX_INSTANCES) {
            draft.refuse(Problem.of(ErrorCode.IN_USE, "the node has more than " + MAX_INSTANCES + " instances")
                    .withHint("drain it first: vt nodes drain " + nodeId + " --force"));
            return;
        }
        loseSome(draft, nodeId);
    }

    @Override
    public void loseSome(Draft draft, String nodeId) {
        for (Instance instance : live(nodeId)) {
            draft.expect(Instances.key(instance.id()), instance.row().resourceVersion())
                    .require(new Precondition.Release(
                            Instances.ADDRESS_SCOPE, instance.overlayIpv6(), Instances.key(instance.id())));
            InstanceEvent stopped = new InstanceEvent.StatusChanged(
                    InstanceStatus.STOPPED,
                    Reasons.NODE_OFFLINE,
                    "the node was deleted",
                    instance.bootId(),
                    instance.restartCount(),
                    null,
                    draft.now());
            draft.append(new NewEvent(
                    Instances.key(instance.id()),
                    InstanceEvent.CODEC.type(stopped),
                    1,
                    instance.owner(),
                    InstanceEvent.CODEC.payload(stopped),
                    instance.deployId(),
                    null));
        }
    }
}
