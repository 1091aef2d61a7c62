/**
 * Secrets files on a node. They are fetched by version, cached in memory and on a tmpfs so that a VM can boot while the
 * servers are unreachable, and wiped when no instance uses them.
 *
 * <p><b>Architecture Invariant:</b> a value is never a {@code String}, never logged and never on a disk.
 */
@NullMarked
package dev.vt.agent.secret;

import org.jspecify.annotations.NullMarked;
