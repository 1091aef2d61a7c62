/**
 * The volumes stored on this node: creation, attachment to one instance at a time, growth, deletion, snapshots, backups
 * and restores.
 *
 * <pre>
 * creating → available → attaching → in_use → detaching → available      any → error
 *                └→ deleting → deleted
 * </pre>
 *
 * <p>{@link dev.vt.agent.volume.VolumeActor} owns one volume. It creates, attaches and deletes on its own thread,
 * because those steps are fast. Each snapshot, backup and restore runs in a {@link dev.vt.agent.diskjob.JobThread} and
 * returns as a message, so a VM never waits for a backup. State that must survive a crash is saved before anything
 * depends on it. A job interrupted by a crash is undone and reported as {@code agent_restarted}.
 *
 * <p>Three checks prevent a double attachment: the actor tracks the holder, asks the drivers whether another VM lists
 * the volume, and tests the device's lock, which the VM itself holds (ADR 58).
 *
 * <p>A container's volumes are mounted by the host. That needs a {@link dev.vt.agent.volume.HostOrigin}, which only
 * creation and a {@link dev.vt.agent.volume.ConversionJob} grant, and which attachment to a VM revokes (ADR 192).
 *
 * <p><b>Architecture Invariant:</b> a device is created only if the plan requests it, and deleted only if the plan
 * marks it {@code deleted}.
 */
@NullMarked
package dev.vt.agent.volume;

import org.jspecify.annotations.NullMarked;
