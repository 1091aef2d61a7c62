/**
 * Reports the state of each region, and what its loss would stop. It stores nothing: {@code fleet} knows the machines and which
 * regions are unreachable, and the scheduler decides the fallback copies (ADR 220, ADR 221).
 */
@NullMarked
package dev.vt.control.server.region;

import org.jspecify.annotations.NullMarked;
