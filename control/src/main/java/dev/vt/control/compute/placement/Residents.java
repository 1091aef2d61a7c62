package dev.vt.control.compute.placement;

import dev.vt.control.compute.policy.Policies;
import dev.vt.control.compute.reservation.VmLookup;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.Resident;
import dev.vt.scheduler.view.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists the workloads that placement policies take into account. */
final class Residents {
    private Residents() {}

    static List<Resident> ofVms(List<VmLookup.Located> vms, Policies policies) {
        return vms.stream()
                .flatMap(vm -> Stream.concat(Stream.ofNullable(vm.nodeId()), Stream.ofNullable(vm.incomingNodeId()))
                        .map(nodeId -> new Resident(
                                vm.id(),
                                "VM " + vm.name(),
                                nodeId,
                                vm.labels(),
                                policies.named(vm.policy()),
                                vm.running())))
                .toList();
    }

    /** Returns the instances whose policy selects VMs, because their anti-affinity also applies to those VMs. */
    static List<Resident> ofInstances(Snapshot snapshot) {
        List<Resident> residents = new ArrayList<>();
        for (GroupView group : snapshot.groups()) {
            GroupSpec spec = group.spec();
            if (spec != null && spec.placement().policy().selectsVms()) {
                group.instances().stream()
                        .filter(InstanceView::live)
                        .forEach(instance -> residents.add(new Resident(
                                instance.id(),
                                "instance " + instance.id(),
                                instance.nodeId(),
                                null,
                                spec.placement().policy(),
                                true)));
            }
        }
        return residents;
    }
}
