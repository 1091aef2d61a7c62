/** Extracts backups into ordinary files, with only a recovery file and read access to the store. */
@NullMarked
package dev.vt.backup.extract;

import org.jspecify.annotations.NullMarked;
