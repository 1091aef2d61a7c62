package dev.vt.control.compute.vm;

import dev.vt.control.compute.placement.VmPlacements;
import dev.vt.control.framework.resource.Draft;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Objects;

/** Adds VMs and templates that begin with the disk of another, on the node that has it. Thread-safe. */
final class VmCopies {
    private final VmPlacements placements;

    VmCopies(VmPlacements placements) {
        this.placements = placements;
    }

    /**
     * @param source whose disk it gets; it has one
     * @param operation that copies it
     * @param start also starts it, once it is made
     */
    void add(Draft draft, String id, VmDefinition made, Vm source, VmOperation operation, boolean start) {
        VmPlace home = Objects.requireNonNull(source.place());
        VmPlace place = place(id, made, home.nodeId(), home.driver(), 0);
        draft.expect(Vm.key(id), 0);
        if (!made.isTemplate()) {
            // Free when it was read: whoever was faster makes this attempt be repeated.
            draft.race(new Precondition.Claim("overlay_address", place.overlayIpv6(), Vm.key(id)));
        }
        VmChanges.claimName(draft, id, made.name(), made.isTemplate());
        VmState blank = Vm.decide(draft, id, new VmState.Absent(), new VmCommand.Create(made));
        Vm.decide(draft, id, blank, new VmCommand.Copy(place, operation, start));
    }

    /**
     * There, or nowhere.
     *
     * @param memoryBytes that it needs at once; 0: it is asked for at the start
     */
    VmPlace place(String id, VmDefinition made, String nodeId, String driver, long memoryBytes) {
        VmPlacements.Wanted wanted = new VmPlacements.Wanted(
                id,
                new Resources(0, memoryBytes, made.resources().diskBytes()),
                driver,
                made.image().architectures(),
                made.image().capabilities(),
                nodeId);
        return switch (Objects.requireNonNull(placements.place(List.of(wanted)).get(id))) {
            case Placement.Blocked(String reason, String detail) ->
                throw new ProblemException(Problem.of(
                        ErrorCode.NODE_NOT_ELIGIBLE, "the disk cannot be copied there: " + reason + ": " + detail));
            case Placement.Placed placed ->
                new VmPlace(
                        placed.nodeId(),
                        placed.driver(),
                        made.isTemplate() ? "" : placed.address(),
                        placed.overheadBytes());
        };
    }
}
