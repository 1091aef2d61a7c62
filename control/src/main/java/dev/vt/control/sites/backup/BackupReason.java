package dev.vt.control.sites.backup;

/** Why a backup was taken: on request, by the schedule, or before the named operation. */
public enum BackupReason {
    MANUAL,
    SCHEDULED,
    UPDATE,
    PROMOTE,
    RESTORE,
    IMPORT,
    REFRESH,
    DELETE
}
