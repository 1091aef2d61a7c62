/**
 * A volume: a block device on one node, with one writer, and its attachment to a process type (storage.md §3).
 *
 * <pre>
 * Absent ──Create──► creating ──► available ⇄ attaching, in_use, detaching     (the node reports these; any ──► error)
 *                        └───────────┴──Delete──► held ──EndHold──► deleting ──► deleted
 *                                      ▲            │
 *                                      └──Undelete──┘
 * </pre>
 *
 * <p>Its home is chosen once ({@link HomeNodePlanner}) and kept, unless that node is lost and another adopts its disk;
 * the row of {@code pool_usage} by which it was chosen is a
 * precondition, so two creations cannot overfill a pool (ST3). A deleted volume keeps its bytes, its pool's room and its org's
 * quota until the hold is over and the node has freed it (ST8, K17).
 *
 * <p>An attachment names a volume, a process type of an environment, and a path. Claims of the log hold that a volume has one
 * attachment, a path one volume, and that all volumes of a process type are on one node (ST5). It is part of the process's spec
 * hash: making or ending one replaces the instance in place. Whether the volume is free is never a guess: the scheduler waits
 * for the node's word that the last instance stopped, or for its fencing (ST6).
 *
 * <p>A manifest's volume is known by its name in the environment ({@code manifest_name}), which moves to whatever volume is
 * attached under it: a replaced volume stays replaced at the next deploy (ST9, manifest.md M3).
 */
@NullMarked
package dev.vt.control.storage.volume;

import org.jspecify.annotations.NullMarked;
