package dev.vt.control.compute.vm;

import dev.vt.control.compute.vm.state.RestorePoint;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmPlacementSettings;
import dev.vt.control.compute.vm.state.VmState;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.DiskEvent;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates and deletes the temporary VMs of restore drills. Such a VM is restored as in a failover, but never starts, so
 * it needs disk space and no memory. Thread-safe.
 */
public final class DrillVms {
    /** A drill that finds no node fails, so that it neither delays other drills nor takes space that is freed later. */
    private static final Duration PLACE_WITHIN = Duration.ofMinutes(10);

    private static final int NAME_SUFFIX = 10;

    /** @param reasonCode null if the backup was restored */
    public record Result(
            @Nullable String reasonCode, @Nullable String detail) {}

    private final StateReader state;
    private final Vms vms;
    private final VmOperations operations;

    public DrillVms(StateReader state, Vms vms) {
        this.state = state;
        this.vms = vms;
        this.operations = new VmOperations(state);
    }

    /** Adds a temporary VM that is restored from a backup of the source, and returns the id of that operation. */
    public String start(Draft draft, Vm source, RestorePoint from) {
        String id = draft.newId("vm");
        VmDefinition original = source.definition();
        VmDefinition definition = new VmDefinition(
                "drill-" + id.substring(id.length() - NAME_SUFFIX),
                original.image(),
                original.command(),
                original.driver(),
                original.resources(),
                Map.of(),
                false,
                source.id(),
                false);
        // Placement rules may confine the data to some nodes, or leave none for a second VM. Its own node satisfies
        // both.
        String nodeId = source.placement().lasting().equals(VmPlacementSettings.NONE)
                ? null
                : Objects.requireNonNull(source.place()).nodeId();
        return VmRestores.create(
                draft, id, definition, VmPlacementSettings.NONE, source, withShortDiskNames(from), nodeId, false);
    }

    /** The name of a copied disk starts with that of its VM, and may otherwise be too long. */
    private static RestorePoint withShortDiskNames(RestorePoint from) {
        List<RestorePoint.SavedDisk> disks = from.disks().stream()
                .map(disk -> new RestorePoint.SavedDisk(
                        disk.diskId(), "disk" + disk.slot(), disk.slot(), disk.sizeBytes(), disk.pool()))
                .toList();
        return new RestorePoint(from.backupId(), from.dataTime(), from.repository(), from.sha256(), from.arch(), disks);
    }

    /** Returns the result of a drill's operation, and adds the deletion of its VM to the draft. Empty while it is running. */
    public Optional<Result> finish(Draft draft, String operationId) {
        VmOperations.View operation = operations.find(operationId).orElse(null);
        if (operation == null) {
            return Optional.of(new Result("not_found", "the record of the restore has expired"));
        }
        Vm vm = vms.find(operation.vmId()).orElseThrow();
        if (operation.status().equals("running")) {
            return giveUpIfUnplaced(draft, vm, operationId);
        }
        if (!operation.status().equals("succeeded")) {
            // A restore that fails deletes the VM that it created.
            return Optional.of(new Result(
                    Objects.requireNonNullElse(operation.reasonCode(), operation.status()), operation.detail()));
        }
        delete(draft, vm);
        return Optional.of(new Result(null, null));
    }

    private Optional<Result> giveUpIfUnplaced(Draft draft, Vm vm, String operationId) {
        if (vm.status() != VmStatus.SCHEDULING
                || draft.now().isBefore(vm.row().createdAt().plus(PLACE_WITHIN))) {
            return Optional.empty();
        }
        String reason = Objects.requireNonNullElse(vm.reasonCode(), "timeout");
        operations.end(draft, VmEvent.OperationEnded.failed(operationId, reason, vm.detail()));
        return Optional.of(new Result(reason, vm.detail()));
    }

    /** A VM that an operator has started or protected in the meantime is no longer temporary. */
    private void delete(Draft draft, Vm vm) {
        if (vm.row().deleted() || vm.definition().isProtected() || vm.status() != VmStatus.STOPPED) {
            return;
        }
        draft.expect(vm.key(), vm.row().resourceVersion());
        VmState after = Vm.decide(draft, vm.id(), vm.state(), new VmCommand.Delete(false));
        draft.require(after instanceof VmState.Gone ? new Precondition.ReleaseAll(vm.key()) : vm.releaseName());
        state.read(handle -> Disks.attached(handle, vm.id())).stream()
                .filter(disk -> disk.row().createdAt().equals(vm.row().createdAt()))
                .forEach(disk -> Disks.append(draft, disk, new DiskEvent.Deleted()));
    }
}
