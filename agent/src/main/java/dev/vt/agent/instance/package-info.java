/**
 * One instance of a workload on this node: from an assignment of the plan to a running VM, its health, its restarts, its end
 * (runtime.md §4, §7, §12).
 *
 * <pre>
 * allocated → preparing → booting → starting → ready ⇄ unready → draining → stopping → stopped
 *                 ▲ any ─► failed, backoff ─┘
 * </pre>
 *
 * <p>{@link dev.vt.agent.instance.InstanceActor} owns everything; slow work (image, VMM, handshake) runs in one
 * {@link dev.vt.agent.instance.BootJob} at a time and comes back as a message, so a stop is never stuck behind a pull.
 * What must survive a crash is in {@link dev.vt.agent.instance.InstanceRecord}, saved before anything depends on it.
 *
 * <p>The actor decides; each thing it looks after has a class that only its thread uses: the record and what servers know of it
 * ({@link dev.vt.agent.instance.InstanceState}), its boots ({@link dev.vt.agent.instance.Boots}, which
 * {@link dev.vt.agent.instance.Recovery} takes up after a restart), what the instance holds on the node ({@link dev.vt.agent.instance.Holdings}), the channel to its
 * guest ({@link dev.vt.agent.instance.GuestLink}), its health ({@link dev.vt.agent.instance.HealthChecks}), and whether somebody holds its VM
 * still ({@link dev.vt.agent.instance.Standstill}). Other threads tell it a {@link dev.vt.agent.instance.Message}.
 *
 * <p><b>Architecture Invariant:</b> a VM is touched by its actor or by the actor's one job, never by both.
 */
@NullMarked
package dev.vt.agent.instance;

import org.jspecify.annotations.NullMarked;
