package dev.vt.control.compute.vm;

import dev.vt.control.compute.vm.state.RestorePoint;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeData;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Restores the VMs of a lost node in place, with their data disks. Thread-safe. */
public record LostVms(StateReader state, Vms vms, VmRestores restores) implements NodeData {
    @Override
    public Kind kind() {
        return Kind.VM;
    }

    @Override
    public Map<String, String> on(String nodeId) {
        return state.read(handle -> Vms.on(handle, nodeId)).stream()
                .filter(vm -> !vm.row().deleted())
                .collect(Collectors.toMap(Vm::id, Vm::name));
    }

    @Override
    public Condition condition(String id) {
        return vms.find(id)
                .filter(vm -> !vm.row().deleted())
                .map(this::conditionOf)
                .orElse(Condition.DELETED);
    }

    private Condition conditionOf(Vm vm) {
        if (vm.restore() != null) {
            return new Condition(State.RESTORING, vm.detail());
        }
        boolean lost = Optional.ofNullable(vm.place())
                .flatMap(place -> state.read(handle -> Nodes.find(handle, place.nodeId())))
                .filter(Node::deleted)
                .isPresent();
        return lost ? new Condition(State.LOST, vm.detail()) : Condition.PRESENT;
    }

    @Override
    public Optional<Instant> restore(Draft draft, String id) {
        Optional<RestorePoint> newest = vms.latestBackup(id);
        newest.ifPresent(from -> restores.inPlace(draft, vms.find(id).orElseThrow(), from, null, false));
        return newest.map(RestorePoint::dataTime);
    }
}
