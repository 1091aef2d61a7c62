package dev.vt.control.compute.vm;

import dev.vt.api.node.GuestSetup;
import dev.vt.api.node.NodeHoldings.HeldVm;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.apps.release.ReleaseImage.PlatformDigest;
import dev.vt.control.compute.vm.state.VmAbsence;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmDecider;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmDesired;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmGuest;
import dev.vt.control.compute.vm.state.VmImage;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Updates the VMs of a restored log with what their nodes have. Thread-safe. */
public final class RestoredVms {
    private static final String INTERRUPTED = "control_plane_restored";

    private final StateReader state;

    public RestoredVms(StateReader state) {
        this.state = state;
    }

    /** Returns all VMs and templates that are not completely deleted. */
    public List<Vm> all() {
        return state.read(handle -> handle.createQuery("SELECT * FROM vms WHERE status <> 'deleted' ORDER BY id")
                .map((row, context) -> Vm.of(row))
                .list());
    }

    /** Makes the log agree with the node that has the VM, unless the log is the newer of the two. */
    public void align(Draft draft, Vm vm, String nodeId, HeldVm held) {
        PlannedVm planned = held.planned();
        VmLocation place = vm.place();
        boolean here = place != null && place.nodeId().equals(nodeId) && !VmAbsence.isAway(vm.reasonCode());
        // The upper half of a generation counts restores.
        boolean nodeIsNewer = planned.runEpoch() > vm.runEpoch() || (int) planned.generation() > vm.generation();
        draft.expect(vm.key(), vm.row().resourceVersion());
        if (here && !nodeIsNewer) {
            Vm.decide(
                    draft,
                    vm.id(),
                    vm.state(),
                    new VmCommand.Report(planned.runEpoch(), status(held), reason(held), null, null));
            return;
        }
        if (here
                && planned.runEpoch() == vm.runEpoch()
                && status(held) == vm.status()
                && desired(held) == vm.desired()
                && vm.operation() == null) {
            return;
        }
        interrupt(draft, vm);
        if (place == null) {
            settle(draft, vm.id(), claimPlace(draft, vm.id(), nodeId, planned), null, held);
        } else {
            VmLocation found = new VmLocation(nodeId, place.driver(), place.overlayIpv6(), place.overheadBytes());
            settle(draft, vm.id(), found, place.nodeId().equals(nodeId) ? null : place.nodeId(), held);
        }
    }

    /** Records that the VM is on {@code foundOn} instead of its own node, or on no node if that is null. */
    public void markAway(Draft draft, Vm vm, @Nullable String foundOn) {
        String reason = foundOn == null ? VmAbsence.MISSING : VmAbsence.MOVED;
        if (reason.equals(vm.reasonCode())) {
            return;
        }
        String detail = foundOn == null
                ? "its node does not have it; it was deleted or moved after the backup that was restored"
                : "it is on node " + foundOn + " and may be running; to manage it again: vt cluster orphans adopt "
                        + vm.name();
        draft.expect(vm.key(), vm.row().resourceVersion());
        interrupt(draft, vm);
        draft.append(Vm.encode(vm.id(), VmEvent.StatusChanged.own(VmStatus.ERROR, reason, detail)));
    }

    /** Returns a moved VM to its own node, after the operator has deleted the copy on the other node. */
    public void copyDeleted(Draft draft, Vm vm) {
        draft.expect(vm.key(), vm.row().resourceVersion())
                .append(Vm.encode(vm.id(), VmEvent.StatusChanged.own(VmStatus.STOPPED, "moved_copy_deleted", null)));
    }

    /**
     * Creates a VM from what its node knows about it.
     *
     * @param name null for the name that it had
     */
    public void adopt(Draft draft, String nodeId, HeldVm held, @Nullable String name) {
        String id = held.planned().vmId();
        WorkloadSpec spec = held.planned().spec();
        if (spec == null) {
            draft.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            "the node has only the disk of " + id + ", as for a template, so it cannot be adopted")
                    .withHint("vt cluster orphans delete " + id));
            return;
        }
        VmDefinition definition = definition(name == null ? spec.processType() : name, spec);
        draft.expect(Vm.key(id), 0)
                .require(
                        new Precondition.Claim(Vm.nameScope(false), definition.name(), Vm.key(id)),
                        Problem.of(ErrorCode.NAME_TAKEN, "another VM is already named " + definition.name())
                                .withHint("vt cluster orphans adopt " + id + " --name " + definition.name() + "-2"))
                .append(Vm.encode(id, new VmEvent.Created(definition)));
        if (Objects.requireNonNull(spec.boot()).nested()) {
            draft.append(Vm.encode(id, new VmEvent.NestedSet(true)));
        }
        GuestSetup setup = GuestSetup.of(spec);
        if (!setup.equals(GuestSetup.NONE)) {
            draft.append(Vm.encode(id, new VmEvent.GuestSet(guest(setup))));
        }
        settle(draft, id, claimPlace(draft, id, nodeId, held.planned()), null, held);
    }

    /** The user data was lost with the end of the log. Its revision is retained, so that cloud-init does not run again. */
    private static VmGuest guest(GuestSetup setup) {
        WorkloadSpec.Image iso = setup.iso();
        return new VmGuest(
                new VmGuest.UserData(null, 0, setup.userDataRevision()),
                iso == null
                        ? null
                        : new VmGuest.Iso(
                                Objects.requireNonNullElse(iso.ref(), iso.repository()),
                                Objects.requireNonNullElse(iso.indexDigest(), iso.digest()),
                                iso.digest()));
    }

    private static VmDefinition definition(String name, WorkloadSpec spec) {
        WorkloadSpec.Image image = spec.image();
        WorkloadSpec.Boot boot = Objects.requireNonNull(spec.boot());
        WorkloadSpec.Resources resources = spec.resources();
        return new VmDefinition(
                name,
                new VmImage(
                        Objects.requireNonNullElse(image.ref(), image.repository()),
                        Objects.requireNonNullElse(image.indexDigest(), image.digest()),
                        List.of(new PlatformDigest(image.os(), image.arch(), image.digest())),
                        boot.firmware(),
                        boot.sshKeys()),
                spec.process().argv(),
                boot.driver(),
                new Resources(resources.cpuMillis(), resources.memoryBytes(), resources.scratchBytes()),
                Map.of(),
                false,
                null,
                false);
    }

    private VmLocation claimPlace(Draft draft, String id, String nodeId, PlannedVm planned) {
        WorkloadSpec spec = Objects.requireNonNull(planned.spec());
        String driver =
                Objects.requireNonNull(Objects.requireNonNull(spec.boot()).driver());
        long overhead = state.read(handle -> Nodes.find(handle, nodeId)).stream()
                .flatMap(node -> node.inventoryJson().path("drivers").valueStream())
                .filter(reported -> reported.path("name").asText().equals(driver))
                .mapToLong(reported -> reported.path("overhead_bytes").asLong())
                .sum();
        String address = spec.network().address();
        draft.require(
                new Precondition.Claim("overlay_address", address, Vm.key(id)),
                ErrorCode.ADDRESS_IN_USE,
                "another workload has the address " + address);
        return new VmLocation(nodeId, driver, address, overhead);
    }

    /** Ends an operation whose result was lost. Left in the plan, a revert or a copy would run again and replace the disk. */
    private static void interrupt(Draft draft, Vm vm) {
        VmOperation operation = vm.operation();
        if (operation != null) {
            draft.append(Vm.encode(
                    vm.id(), VmEvent.OperationEnded.failed(operation.id(), INTERRUPTED, "the result is unknown")));
        }
    }

    /** The placement is recorded as a copy, because that states that the disk exists and starts nothing. */
    private static void settle(Draft draft, String id, VmLocation place, @Nullable String leftNodeId, HeldVm held) {
        int epoch = held.planned().runEpoch();
        Stream.of(
                        new VmEvent.Placed(place, epoch, VmDecider.COPY, leftNodeId),
                        new VmEvent.StatusChanged(VmStatus.STARTING, epoch, null, null, null),
                        new VmEvent.DesiredStateSet(desired(held), null),
                        new VmEvent.StatusChanged(status(held), epoch, reason(held), null, null))
                .forEach(event -> draft.append(Vm.encode(id, event)));
    }

    private static VmStatus status(HeldVm held) {
        return VmStatus.of(held.status()).orElse(VmStatus.ERROR);
    }

    private static @Nullable String reason(HeldVm held) {
        return held.reason().isEmpty() ? null : held.reason();
    }

    private static VmDesired desired(HeldVm held) {
        return switch (held.planned().desiredState()) {
            case RUNNING -> status(held) == VmStatus.STOPPED ? VmDesired.STOPPED : VmDesired.RUNNING;
            case PAUSED -> VmDesired.PAUSED;
            case STOPPED, DELETED -> VmDesired.STOPPED;
        };
    }
}
