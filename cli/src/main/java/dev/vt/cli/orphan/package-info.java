/** The commands that follow a restore of the control plane: {@code vt cluster orphans} and {@code vt cluster recovery}. */
@NullMarked
package dev.vt.cli.orphan;

import org.jspecify.annotations.NullMarked;
