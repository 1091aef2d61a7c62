package dev.vt.control.compute.vm;

import org.jspecify.annotations.Nullable;

/** A VM as far as decisions need it. */
sealed interface VmState {
    record Absent() implements VmState {}

    /**
     * Somebody has it.
     *
     * @param runEpoch of its newest start; 0: it was never started
     * @param place null: it was never started
     * @param operation what it is busy with
     */
    record Live(
            VmDefinition vm,
            VmDesired desired,
            int stopGraceSeconds,
            VmStatus status,
            @Nullable String reasonCode,
            int runEpoch,
            @Nullable VmPlace place,
            @Nullable VmOperation operation)
            implements VmState {
        Live define(VmDefinition next) {
            return new Live(next, desired, stopGraceSeconds, status, reasonCode, runEpoch, place, operation);
        }

        Live want(VmDesired next, int grace, VmStatus nextStatus) {
            return new Live(vm, next, grace, nextStatus, null, runEpoch, place, operation);
        }

        Live begin(VmPlace where, int epoch, VmStatus nextStatus) {
            return new Live(vm, desired, stopGraceSeconds, nextStatus, null, epoch, where, operation);
        }

        Live busyWith(@Nullable VmOperation next) {
            return new Live(vm, desired, stopGraceSeconds, status, reasonCode, runEpoch, place, next);
        }

        Live is(VmStatus next, @Nullable String reason) {
            // What ended by itself is off, as a machine that was shut down from the inside.
            VmDesired wanted = next == VmStatus.STOPPED ? VmDesired.STOPPED : desired;
            return new Live(vm, wanted, stopGraceSeconds, next, reason, runEpoch, place, operation);
        }
    }

    /** Its node frees the disk. */
    record Deleting(VmDefinition vm, int runEpoch, VmPlace place) implements VmState {}

    record Gone() implements VmState {}
}
