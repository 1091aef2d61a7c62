/** {@code vt nodes pools}: the storage pools of nodes. */
@NullMarked
package dev.vt.cli.pool;

import org.jspecify.annotations.NullMarked;
