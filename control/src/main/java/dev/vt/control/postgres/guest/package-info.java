/**
 * What runs in the instance of a database: the manifest with {@code start.sh} and {@code member.sh}, and the tasks of {@code tasks.sh}
 * and {@code scrub.sh}.
 *
 * <p><b>Architecture Invariant:</b> the instance has neither the key of its backups nor credentials for the store, and its output is untrusted.
 */
@NullMarked
package dev.vt.control.postgres.guest;

import org.jspecify.annotations.NullMarked;
