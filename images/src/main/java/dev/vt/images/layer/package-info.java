/**
 * Merges the layers of an image without unpacking them.
 *
 * <pre>
 *   layer blobs ──decompress, hash──► tar spool files     names, modes, offsets ──► merged tree (memory)
 *                                          │                                            │ sorted walk
 *                                          └────────────── file contents ───────────────┴──► one flat tar
 * </pre>
 *
 * <p>Names in a tar stream are bytes. They are held as strings of one char per byte (ISO 8859-1), so that the
 * conversion is lossless and string order is byte order.
 *
 * <p><b>Architecture Invariant:</b> no name from a layer is ever passed to a host file system call. Links and
 * {@code ..} are resolved inside the merged tree, whose root has no parent.
 */
@NullMarked
package dev.vt.images.layer;

import org.jspecify.annotations.NullMarked;
