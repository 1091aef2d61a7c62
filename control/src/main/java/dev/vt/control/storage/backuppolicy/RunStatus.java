package dev.vt.control.storage.backuppolicy;

/** The state of a backup or a drill. One that is queued counts as running. */
public enum RunStatus {
    RUNNING,
    SUCCEEDED,
    FAILED
}
