/** The backup commands that volumes, VMs and sites share, and the overview {@code vt backups status}. */
@NullMarked
package dev.vt.cli.backup;

import org.jspecify.annotations.NullMarked;
