/**
 * Frees the images of the built-in registry that nothing needs any more. It belongs to this domain because it must see
 * releases, deploys, instances, tasks, VMs and their backups. See ADR 199.
 *
 * <p><b>Architecture Invariant:</b> it only appends events. Each server removes the content from its own disk a day later.
 */
@NullMarked
package dev.vt.control.deploy.imageretention;

import org.jspecify.annotations.NullMarked;
