/**
 * Imports of disk files and ISO images, and exports of VM disks (ADR 225, ADR 226).
 *
 * <pre>
 * import   upload or URL ─► leader: checksum, OVA, header ─► node: qemu-img ─► leader: image in the built-in registry
 * export   node: copy, qemu-img, checksum ─► leader ─► download
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> a transfer is a session in the leader's memory, like an upload to the registry. It
 * appends only its audit records and the finished image, so a failure or a failover leaves no state to clean up. No
 * server runs a converter or stores the source file.
 */
@NullMarked
package dev.vt.control.compute.disktransfer;

import org.jspecify.annotations.NullMarked;
