package dev.vt.control.compute.vm.state;

import org.jspecify.annotations.Nullable;

/** The commands of a VM. */
public sealed interface VmCommand {
    record Create(VmDefinition vm) implements VmCommand {}

    /**
     * Changes the definition.
     *
     * @param wanted null components stay unchanged
     */
    record Update(VmEvent.Updated wanted) implements VmCommand {}

    record Start() implements VmCommand {}

    /**
     * Shuts the VM down.
     *
     * @param graceSeconds the time between the stop signal and the kill; null for the default
     */
    record Stop(@Nullable Integer graceSeconds) implements VmCommand {}

    record Reboot() implements VmCommand {}

    record Pause() implements VmCommand {}

    record Resume() implements VmCommand {}

    /**
     * Deletes the VM and its disk.
     *
     * @param forced whether to delete it even if it is not stopped
     */
    record Delete(boolean forced) implements VmCommand {}

    /**
     * Initializes a new VM with a copy of another's disk, on the node that has that disk.
     *
     * @param start whether to start the VM when the copy is complete
     */
    record Copy(VmLocation place, VmOperation operation, boolean start) implements VmCommand {}

    /**
     * Starts a disk operation.
     *
     * @param note the note of a snapshot
     */
    record Begin(VmOperation operation, @Nullable String note) implements VmCommand {}

    record End(VmEvent.OperationEnded how) implements VmCommand {}

    /**
     * Starts a restore from a backup.
     *
     * @param nodeId the required node; null if the scheduler chooses
     * @param start whether to start a stopped VM afterwards
     * @param nodeFenced whether the VM's node is known not to run it, whatever its status
     * @param failover see {@link VmRestore#failover}
     */
    record Restore(
            String operationId,
            RestorePoint from,
            @Nullable String nodeId,
            boolean start,
            boolean nodeFenced,
            boolean failover)
            implements VmCommand {
        /** Moves the VM off its fenced node, as described in {@link VmRestores}. */
        public static Restore failover(String operationId, RestorePoint from) {
            return new Restore(operationId, from, null, false, true, true);
        }
    }

    record DeleteSnapshot(String snapshotId) implements VmCommand {}

    /** The scheduler found a node. */
    record Place(VmLocation place) implements VmCommand {}

    /** The scheduler found no node. */
    record Wait(String reasonCode, String detail) implements VmCommand {}

    /** The node's status report for the run with this epoch. */
    record Report(
            int runEpoch,
            VmStatus status,
            @Nullable String reasonCode,
            @Nullable String detail,
            @Nullable Integer exitCode)
            implements VmCommand {}

    /** A node reports that it freed its copy of the disk after a completed or failed migration. */
    record Free(String nodeId) implements VmCommand {}

    /** The VM's node was deleted, so its disk is lost. */
    record Lose() implements VmCommand {}
}
