/** The recovery file, and the objects in a backup store that only it can decrypt (ADR 231). */
@NullMarked
package dev.vt.backup.recovery;

import org.jspecify.annotations.NullMarked;
