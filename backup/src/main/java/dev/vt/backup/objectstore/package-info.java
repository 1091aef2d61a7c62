/**
 * Reads and writes whole objects in a backup store. The continuous backup uses it instead of restic, whose start-up and index make a small
 * write every few seconds, and a restore from thousands of them, too slow. See ADR 187.
 */
@NullMarked
package dev.vt.backup.objectstore;

import org.jspecify.annotations.NullMarked;
