package dev.vt.control.compute.vm;

import dev.vt.control.compute.vm.state.RestorePoint;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmPlacementSettings;
import dev.vt.control.compute.vm.state.VmRestoreDecider;
import dev.vt.control.compute.vm.state.VmState;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.DiskEvent;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Starts restores of VMs from their backups: for a failover, in place on request, or as a new VM. Thread-safe.
 *
 * <p><b>Failover.</b> The caller decides that the VM's node is fenced, reads {@link Vms#latestBackup}, and calls
 * {@link #failOver}. The pure form is {@link VmCommand.Restore#failover(String, RestorePoint)}, decided by
 * {@link VmDecider}. The rest needs no further call:
 *
 * <ol>
 *   <li>The VM becomes {@code scheduling} with a {@code restore} operation. Any other operation fails. From here on,
 *       no plan asks a node to run the VM, and reports and backups of the old run are ignored.
 *   <li>{@link VmScheduler} places it like a new VM, on a node whose agent has
 *       {@link dev.vt.api.node.VmBackupJob#CAPABILITY}. The VM retains its name and address, and its epoch increases.
 *       If the scheduler chooses the old node, which has returned, the VM starts from its own disks instead.
 *   <li>That node restores the disks. The VM then starts with another new epoch, and has {@code restored_from}.
 *   <li>When the old node returns, its plan makes it stop the stale run. It deletes its disks once the restore has
 *       succeeded.
 * </ol>
 *
 * <p>If the restore fails, the VM is back on its old node as {@code error} with the reason {@code restore_failed}, and
 * is still meant to run. Call {@link #failOver} again; it enforces a delay. Also call it if the node that is restoring
 * gets fenced: the same operation is then placed again.
 */
public final class VmRestores {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(20);

    private final StateReader state;
    private final VmOperations operations;

    public VmRestores(StateReader state) {
        this.state = state;
        this.operations = new VmOperations(state);
    }

    /**
     * Adds the events that move a VM off its fenced node. The caller adds the preconditions that prove the fence.
     *
     * @return false if nothing was added: the VM is already waiting for a node, or its last restore failed moments ago
     */
    public boolean failOver(Draft draft, Vm vm, RestorePoint from) {
        if (isBackingOff(vm, draft.now())) {
            return false;
        }
        draft.expect(vm.key(), vm.row().resourceVersion());
        return begin(draft, vm, VmCommand.Restore.failover(draft.newId("op"), from));
    }

    private static boolean isBackingOff(Vm vm, Instant now) {
        return VmRestoreDecider.FAILED.equals(vm.reasonCode())
                && now.isBefore(vm.statusSince().plus(RETRY_AFTER));
    }

    /**
     * Adds a restore that replaces the disks of a VM. The VM must be stopped, unless its node is fenced or deleted.
     *
     * @param nodeId null for the VM's own node if that accepts workloads, and else for the scheduler's choice
     * @param start whether to start a stopped VM afterwards
     * @return the id of the operation
     */
    public String inPlace(Draft draft, Vm vm, RestorePoint from, @Nullable String nodeId, boolean start) {
        String homeId = Objects.requireNonNull(vm.place()).nodeId();
        Optional<Node> home = state.read(handle -> Nodes.find(handle, homeId)).filter(node -> !node.deleted());
        boolean fenced = home.map(Node::fenced).orElse(true);
        if (fenced) {
            home.ifPresent(node -> draft.expect(node.key(), node.row().resourceVersion()));
        }
        boolean offline =
                home.filter(node -> node.health() == NodeState.Health.OFFLINE).isPresent();
        if (offline && !fenced && vm.status() != VmStatus.STOPPED && vm.status() != VmStatus.SCHEDULING) {
            draft.refuse(Problem.of(
                            ErrorCode.VM_MUST_STOP,
                            "VM " + vm.name() + " may still be running on its node, which is offline but not fenced")
                    .withHint("make sure that the node is powered off, then: vt nodes fence "
                            + home.orElseThrow().name()));
        }
        boolean stays = !fenced
                && !offline
                && home.filter(node -> node.state() == NodeState.Admission.ACTIVE)
                        .isPresent();
        String operationId = draft.newId("op");
        draft.expect(vm.key(), vm.row().resourceVersion());
        begin(
                draft,
                vm,
                new VmCommand.Restore(
                        operationId, from, nodeId == null && stays ? homeId : nodeId, start, fenced, false));
        return operationId;
    }

    /**
     * Adds a new VM with the settings of another, which may be deleted, and the disks of its backup. The new VM is
     * deleted if the restore fails.
     *
     * @param nodeId null for the scheduler's choice
     * @return the id of the operation
     */
    public String asNew(
            Draft draft, String id, String name, Vm source, RestorePoint from, @Nullable String nodeId, boolean start) {
        // The policy of a deleted VM may have been deleted too.
        VmPlacementSettings placement = source.row().deleted()
                ? VmPlacementSettings.NONE
                : source.placement().lasting();
        return create(
                draft,
                id,
                source.definition().copied(name, source.id(), false),
                placement,
                source,
                from,
                nodeId,
                start);
    }

    static String create(
            Draft draft,
            String id,
            VmDefinition definition,
            VmPlacementSettings placement,
            Vm source,
            RestorePoint from,
            @Nullable String nodeId,
            boolean start) {
        String name = definition.name();
        String operationId = draft.newId("op");
        draft.expect(Vm.key(id), 0);
        VmChanges.claimName(draft, id, name, false);
        VmState created = Vm.decide(draft, id, new VmState.Absent(), new VmCommand.Create(definition));
        if (!placement.equals(VmPlacementSettings.NONE)) {
            draft.append(Vm.encode(id, new VmEvent.PlacementSet(placement)));
        }
        // The disks follow the VM when it is placed.
        String firstNodeId =
                nodeId == null ? Objects.requireNonNull(source.place()).nodeId() : nodeId;
        for (RestorePoint.SavedDisk disk : from.disks()) {
            DiskEvent.Created original =
                    new DiskEvent.Created(disk.name(), disk.sizeBytes(), firstNodeId, disk.pool(), false);
            Disks.createCopy(draft, original, disk.slot(), id, name);
        }
        Vm.decide(draft, id, created, new VmCommand.Restore(operationId, from, nodeId, start, false, false));
        return operationId;
    }

    private boolean begin(Draft draft, Vm vm, VmCommand.Restore command) {
        boolean changed = !Vm.decide(draft, vm.id(), vm.state(), command).equals(vm.state());
        VmOperation interrupted = vm.operation();
        if (changed && interrupted != null && interrupted.restore() == null) {
            // A clone also involves the VM that it was creating.
            operations.endOnOthers(draft, vm, VmEvent.OperationEnded.failed(interrupted.id(), "node_fenced", null));
        }
        return changed;
    }
}
