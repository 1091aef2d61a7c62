package dev.vt.control.compute.exec;

import dev.vt.eventlog.Owner;

/**
 * The instance or standalone VM in which a command runs, or the snapshot that a session downloads.
 *
 * @param nodeId its node; empty if it has none yet
 * @param isRunning whether its guest accepts commands, or the snapshot is complete
 * @param status its status, for error messages
 */
public record ExecTarget(String id, Owner owner, String nodeId, boolean isRunning, String status, boolean hasDisplay) {
    /** Creates a target without a display. */
    public ExecTarget(String id, Owner owner, String nodeId, boolean isRunning, String status) {
        this(id, owner, nodeId, isRunning, status, false);
    }
}
