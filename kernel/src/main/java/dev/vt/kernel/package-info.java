/**
 * Types shared by all modules: identifiers, problems with stable codes, canonical JSON and sizes.
 *
 * <p><b>Architecture Invariant:</b> nothing here does I/O, reads the system clock or creates a random generator;
 * callers pass in clocks and random sources.
 */
@NullMarked
package dev.vt.kernel;

import org.jspecify.annotations.NullMarked;
