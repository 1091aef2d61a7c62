package dev.vt.control.compute.exec;

import dev.vt.eventlog.Owner;

/**
 * What a command can run in: an instance, or a VM that a person owns.
 *
 * @param nodeId that has it; empty if none has yet
 * @param isRunning whether its guest takes commands
 * @param status for people
 */
public record ExecTarget(String id, Owner owner, String nodeId, boolean isRunning, String status) {}
