package dev.vt.control.compute.vm.state;

import org.jspecify.annotations.Nullable;

/** The state of a VM that {@link VmDecider} works on. */
public sealed interface VmState {
    record Absent() implements VmState {}

    /**
     * The VM exists and is not being deleted.
     *
     * @param runEpoch the epoch of its latest start; 0 if it was never started
     * @param place null if it was never started
     * @param operation the disk operation in progress, if any
     */
    record Live(
            VmDefinition vm,
            VmDesired desired,
            int stopGraceSeconds,
            VmStatus status,
            @Nullable String reasonCode,
            int runEpoch,
            @Nullable VmLocation place,
            @Nullable VmOperation operation)
            implements VmState {
        Live define(VmDefinition next) {
            return new Live(next, desired, stopGraceSeconds, status, reasonCode, runEpoch, place, operation);
        }

        Live want(VmDesired next, int grace, VmStatus nextStatus) {
            return new Live(vm, next, grace, nextStatus, null, runEpoch, place, operation);
        }

        Live begin(VmLocation where, int epoch, VmStatus nextStatus) {
            return new Live(vm, desired, stopGraceSeconds, nextStatus, null, epoch, where, operation);
        }

        Live busyWith(@Nullable VmOperation next) {
            return new Live(vm, desired, stopGraceSeconds, status, reasonCode, runEpoch, place, next);
        }

        Live is(VmStatus next, @Nullable String reason) {
            // A guest that shuts itself down stays off.
            VmDesired wanted = next == VmStatus.STOPPED ? VmDesired.STOPPED : desired;
            return new Live(vm, wanted, stopGraceSeconds, next, reason, runEpoch, place, operation);
        }
    }

    /** The VM is deleted, and its node has yet to free the disk. */
    record Deleting(VmDefinition vm, int runEpoch, VmLocation place) implements VmState {}

    record Gone() implements VmState {}
}
