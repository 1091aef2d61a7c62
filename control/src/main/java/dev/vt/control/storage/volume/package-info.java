/**
 * Volumes and their attachments. A volume is a block device on one node, with one writer.
 *
 * <pre>
 * Absent ──Create──► creating ──► available ⇄ attaching, in_use, detaching     (the node reports these; any ──► error)
 *                        └───────────┴──Delete──► held ──EndHold──► deleting ──► deleted
 *                                      ▲            │
 *                                      └──Undelete──┘
 * </pre>
 *
 * <p>{@link HomeNodePlanner} chooses a volume's home node once. It changes only if that node is lost and another adopts
 * the disk.
 * The pool's {@code pool_usage} row is a precondition of the creation, so concurrent creations cannot overfill a pool.
 * A deleted
 * volume retains its data, and counts against its pool and its org's quota, until the undelete period (the hold) ends
 * and the node
 * has freed it.
 *
 * <p>An attachment names a volume, a process type of an environment, and a path. Claims in the event log enforce that a
 * volume has
 * one attachment, that a path has one volume, and that all volumes of a process type are on one node. Attachments are
 * part of the
 * process's spec hash, so creating or deleting one replaces the instance in place. The scheduler never assumes that a
 * volume is
 * free: it waits until the node reports the previous instance stopped, or is fenced.
 *
 * <p>A manifest identifies a volume by its name in the environment ({@code manifest_name}). The name moves to whichever
 * volume is
 * attached under it, so the next deploy does not undo a replacement.
 */
@NullMarked
package dev.vt.control.storage.volume;

import org.jspecify.annotations.NullMarked;
