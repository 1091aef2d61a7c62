/**
 * Block storage for volumes and VM disks. A {@link dev.vt.agent.pool.Pool} stores devices and snapshots; it knows
 * nothing of instances and calls no server.
 *
 * <pre>
 * staged ─commit─► device ─snapshot─► snapshot
 *   └─close─► deleted                 (start-up removes what a crashed agent staged)
 * </pre>
 *
 * <p>A device or snapshot is complete as soon as it has its name; until then it is a
 * {@link dev.vt.agent.pool.StagedDevice}. Programs that parse file systems can write only staged devices, and run in a
 * {@link dev.vt.agent.pool.ToolSandbox}.
 *
 * <p>A device is locked with flock(2). A VM takes the lock before it runs and holds it for the life of its process,
 * even if the agent exits. The pool takes the lock to change or delete a device.
 */
@NullMarked
package dev.vt.agent.pool;

import org.jspecify.annotations.NullMarked;
