/**
 * The files in which VM disks are distributed: their formats, their boot records, OVA archives, and the OCI image that
 * stores one (ADR 146, ADR 225). All input is untrusted, and every parser is bounded.
 *
 * <p><b>Architecture Invariant:</b> this package reads headers only. Nodes convert disks, with a sandboxed qemu-img.
 */
@NullMarked
package dev.vt.images.disk;

import org.jspecify.annotations.NullMarked;
