package dev.vt.control.compute;

import dev.vt.api.node.GuestSetup;
import dev.vt.api.node.PlannedVm;
import dev.vt.control.compute.vm.VmBackupLookup;
import dev.vt.control.compute.vm.VmPlans;
import dev.vt.control.compute.vmnetwork.VmNetworks;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.transport.machineapi.Sources;
import java.util.List;
import java.util.stream.Stream;

/** Supplies the standalone VMs of a node plan. */
record NodeVms(StateReader state, VmBackupLookup backups) implements Sources.StandaloneVms {
    @Override
    public List<PlannedVm> of(String nodeId) {
        return state.read(handle -> VmPlans.of(handle, nodeId, VmNetworks.interfaces(handle), backups));
    }

    /** Returns whether the node's plan gives this user data to the VM, which includes a VM that is migrating there. */
    boolean hasUserData(String nodeId, String vmId, String userDataId) {
        return of(nodeId).stream()
                .filter(vm -> vm.vmId().equals(vmId))
                .flatMap(vm -> Stream.ofNullable(vm.spec()))
                .anyMatch(spec -> userDataId.equals(GuestSetup.of(spec).userDataId()));
    }
}
