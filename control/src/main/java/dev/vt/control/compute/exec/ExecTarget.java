package dev.vt.control.compute.exec;

import dev.vt.eventlog.Owner;

/**
 * The instance or standalone VM in which a command runs.
 *
 * @param nodeId its node; empty if it has none yet
 * @param isRunning whether its guest accepts commands
 * @param status its status, for error messages
 */
public record ExecTarget(String id, Owner owner, String nodeId, boolean isRunning, String status) {}
