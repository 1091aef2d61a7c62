package dev.vt.control.compute.vm.scheduling;

import dev.vt.control.compute.placement.VmPlacements;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.VmChanges;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmGuest;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmState;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.compute.vmdisk.DiskSpace;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.framework.resource.Draft;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Objects;

/** Creates VMs and templates from the disk of another, on the node that has that disk. Thread-safe. */
public final class VmCopies {
    private final VmPlacements placements;
    private final DiskSpace diskSpace;

    public VmCopies(VmPlacements placements, DiskSpace diskSpace) {
        this.diskSpace = diskSpace;
        this.placements = placements;
    }

    /** Adds a copy of each data disk for a clone. Must precede {@link #add}. */
    public void addDisks(Draft draft, String id, String name, List<Disk> sources) {
        if (!sources.isEmpty()) {
            diskSpace.reserve(draft, sources.getFirst().nodeId(), sources);
            sources.forEach(source -> Disks.createForClone(draft, source, id, name));
        }
    }

    /**
     * Adds the new VM or template to the draft.
     *
     * @param source the VM or template whose disk is copied; it must have a disk
     * @param operation the operation that copies the disk
     * @param start whether to start the VM when the copy is complete
     */
    public void add(Draft draft, String id, VmDefinition definition, Vm source, VmOperation operation, boolean start) {
        VmLocation home = Objects.requireNonNull(source.place());
        VmLocation place = place(id, definition, home.nodeId(), home.driver());
        draft.expect(Vm.key(id), 0);
        if (!definition.isTemplate()) {
            // If a concurrent request takes the address first, this attempt is retried.
            draft.race(new Precondition.Claim("overlay_address", place.overlayIpv6(), Vm.key(id)));
        }
        VmChanges.claimName(draft, id, definition.name(), definition.isTemplate());
        VmState blank = Vm.decide(draft, id, new VmState.Absent(), new VmCommand.Create(definition));
        Vm.decide(draft, id, blank, new VmCommand.Copy(place, operation, start));
        VmGuest guest = source.guest().inherited();
        if (!guest.equals(VmGuest.NONE)) {
            draft.append(Vm.encode(id, new VmEvent.GuestSet(guest)));
        }
    }

    /** Places the disk on the given node, or throws if it does not fit. */
    private VmLocation place(String id, VmDefinition definition, String nodeId, String driver) {
        VmPlacements.Wanted wanted = new VmPlacements.Wanted(
                id,
                new Resources(0, 0, definition.resources().diskBytes()),
                driver,
                definition.image().architectures(),
                definition.image().capabilities(),
                nodeId);
        return switch (placements.read().place(wanted)) {
            case Placement.Blocked(String reason, String detail) ->
                throw new ProblemException(Problem.of(
                        ErrorCode.NODE_NOT_ELIGIBLE, "cannot copy the disk to the node: " + reason + ": " + detail));
            case Placement.Placed placed ->
                new VmLocation(
                        placed.nodeId(),
                        placed.driver(),
                        definition.isTemplate() ? "" : placed.address(),
                        placed.overheadBytes());
        };
    }
}
