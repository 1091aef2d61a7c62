package dev.vt.control.compute.vm;

import org.jspecify.annotations.Nullable;

/** What may be asked of a VM. */
sealed interface VmCommand {
    record Create(VmDefinition vm) implements VmCommand {}

    /** @param wanted members that are null stay as they are */
    record Update(VmEvent.Updated wanted) implements VmCommand {}

    record Start() implements VmCommand {}

    /** @param graceSeconds between the stop signal and the kill; null: as long as ever */
    record Stop(@Nullable Integer graceSeconds) implements VmCommand {}

    record Reboot() implements VmCommand {}

    record Pause() implements VmCommand {}

    record Resume() implements VmCommand {}

    /** @param forced whatever it is doing */
    record Delete(boolean forced) implements VmCommand {}

    /**
     * It is made with another's disk, where that is.
     *
     * @param start also starts it, once it is made
     */
    record Copy(VmPlace place, VmOperation operation, boolean start) implements VmCommand {}

    /** @param note of a snapshot */
    record Begin(VmOperation operation, @Nullable String note) implements VmCommand {}

    record End(VmEvent.OperationEnded how) implements VmCommand {}

    record DeleteSnapshot(String snapshotId) implements VmCommand {}

    /** The scheduler found a node. */
    record Place(VmPlace place) implements VmCommand {}

    /** The scheduler found none. */
    record Wait(String reasonCode, String detail) implements VmCommand {}

    /** What the node says of the run with this epoch. */
    record Report(
            int runEpoch,
            VmStatus status,
            @Nullable String reasonCode,
            @Nullable String detail,
            @Nullable Integer exitCode)
            implements VmCommand {}

    /** A node says so that the VM has left, or never reached. */
    record Free(String nodeId) implements VmCommand {}

    /** Its node was deleted, and its disk with it. */
    record Lose() implements VmCommand {}
}
