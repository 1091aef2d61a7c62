/**
 * The lifecycle of an instance on this node, from its assignment in the plan through boot, health checks and restarts
 * to its removal.
 *
 * <pre>
 * allocated → preparing → booting → starting → ready ⇄ unready → draining → stopping → stopped
 *                 ▲ any ─► failed, backoff ─┘
 * </pre>
 *
 * <p>{@link dev.vt.agent.instance.InstanceActor} owns the instance and makes all decisions. Slow work (image pull, VMM
 * start, handshake) runs in one {@link dev.vt.agent.boot.BootJob} at a time and returns as an
 * {@link dev.vt.agent.instance.InstanceMessage}, so a pull never delays a stop. State that must survive a crash is in
 * {@link dev.vt.agent.instance.InstanceRecord}, which is saved before anything depends on it.
 *
 * <p>The actor delegates to classes that only its thread uses:
 * <ul>
 * <li>{@link dev.vt.agent.instance.InstanceState} persists the record and reports status.
 * <li>{@link dev.vt.agent.instance.BootLifecycle} starts, adopts and ends boots.
 * <li>{@link dev.vt.agent.instance.InstanceRecovery} reconciles record and VM after a restart.
 * <li>{@link dev.vt.agent.instance.InstanceResources} acquires and releases node resources.
 * <li>{@link dev.vt.agent.instance.GuestConnection} holds the channel to the guest.
 * <li>{@link dev.vt.agent.instance.HealthChecks} probes the workload.
 * <li>{@link dev.vt.agent.instance.TemporaryPause} pauses the VM while its disks are copied.
 * </ul>
 *
 * <p><b>Architecture Invariant:</b> only the actor or its one job touches a VM, never both at the same time.
 */
@NullMarked
package dev.vt.agent.instance;

import org.jspecify.annotations.NullMarked;
