/** Commands for volumes and their snapshots, backups, restores, moves and storage pools. */
@NullMarked
package dev.vt.cli.volume;

import org.jspecify.annotations.NullMarked;
