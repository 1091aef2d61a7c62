package dev.vt.control.compute.exec;

import dev.vt.eventlog.Owner;

/**
 * The instance or standalone VM in which a command runs, the snapshot that a session downloads, or the volume that it fills.
 *
 * @param nodeId its node; empty if it has none yet
 * @param isRunning whether its guest accepts commands, the snapshot is complete, or the volume is ready and not attached
 * @param status its status, for error messages
 */
public record ExecTarget(String id, Owner owner, String nodeId, boolean isRunning, String status, boolean hasDisplay) {
    /** Creates a target without a display. */
    public ExecTarget(String id, Owner owner, String nodeId, boolean isRunning, String status) {
        this(id, owner, nodeId, isRunning, status, false);
    }
}
