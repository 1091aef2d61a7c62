package dev.vt.control.compute.vm;

import dev.vt.control.compute.reservation.VmLookup;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.scheduler.view.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Answers placement's queries on VMs. A VM reserves CPU and memory during a run, and its disk until it is deleted. Stateless. */
public final class PlacementVms implements VmLookup {
    @Override
    public Optional<String> nodeOf(Handle handle, String vmId) {
        return handle.createQuery("SELECT node_id FROM vms WHERE id = :id AND node_id IS NOT NULL")
                .bind("id", vmId)
                .mapTo(String.class)
                .findOne();
    }

    @Override
    public Reserved reservedOn(Handle handle, String nodeId) {
        return handle.createQuery("""
                        SELECT coalesce(sum(cpu_millis) FILTER (WHERE runs), 0), coalesce(sum(memory_bytes + overhead_bytes) FILTER (WHERE runs), 0),
                          coalesce(sum(disk_bytes), 0), count(*) FILTER (WHERE runs)
                        FROM (SELECT *, status NOT IN ('creating', 'stopped', 'scheduling') AS runs
                              FROM vms WHERE node_id = :node AND status <> 'deleted') AS present""")
                .bind("node", nodeId)
                .map((row, context) -> new Reserved(row.getLong(1), row.getLong(2), row.getLong(3), row.getInt(4)))
                .one();
    }

    @Override
    public List<Located> located(Handle handle) {
        return Vms.all(handle).stream()
                .filter(vm -> !vm.definition().isTemplate())
                .map(vm -> {
                    VmLocation place = vm.place();
                    return new Located(
                            vm.id(),
                            vm.name(),
                            vm.definition().labels(),
                            vm.placement().policy(),
                            place == null ? null : place.nodeId(),
                            target(vm),
                            reservesMemory(vm),
                            vm.definition().sourceId());
                })
                .toList();
    }

    @Override
    public Map<String, Resources> incoming(Handle handle) {
        Map<String, Resources> byNode = new HashMap<>();
        handle.createQuery("SELECT * FROM vms WHERE id IN (SELECT vm_id FROM vm_disks_elsewhere WHERE incoming)")
                .map((row, context) -> Vm.of(row))
                .forEach(vm -> {
                    String target = target(vm);
                    VmLocation place = vm.place();
                    if (target != null && place != null) {
                        byNode.merge(target, reserved(vm, place), Resources::plus);
                    }
                });
        return byNode;
    }

    /** Returns the target of the VM's running migration. */
    public static @Nullable String target(Vm vm) {
        VmOperation operation = vm.operation();
        return operation != null && operation.kind() == VmOperation.Kind.MIGRATE ? operation.nodeId() : null;
    }

    public static boolean reservesMemory(Vm vm) {
        return vm.status() != VmStatus.CREATING
                && vm.status() != VmStatus.STOPPED
                && vm.status() != VmStatus.SCHEDULING;
    }

    public static Resources reserved(Vm vm, VmLocation place) {
        Resources size = vm.definition().resources();
        return reservesMemory(vm)
                ? new Resources(size.cpuMillis(), size.memoryBytes() + place.overheadBytes(), size.diskBytes())
                : new Resources(0, 0, size.diskBytes());
    }
}
