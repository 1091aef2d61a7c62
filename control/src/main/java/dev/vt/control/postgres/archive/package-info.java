/** The base backups and WAL of a database in a backup store: writing, reading and expiring them. */
@NullMarked
package dev.vt.control.postgres.archive;

import org.jspecify.annotations.NullMarked;
