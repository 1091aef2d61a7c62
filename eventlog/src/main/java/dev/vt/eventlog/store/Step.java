package dev.vt.eventlog.store;

/** The points during an append at which tests simulate the death of the leader. */
enum Step {
    GROUP_TAKEN,
    APPLIED,
    COMMITTED;

    /** Called when the apply thread reaches a step. Throws to simulate a crash. */
    @FunctionalInterface
    interface Probe {
        Probe NONE = step -> {};

        void reached(Step step);
    }
}
