/**
 * The round trips between regions, from the mesh echoes that nodes report in their heartbeats.
 *
 * <p><b>Architecture Invariant:</b> a measurement is never an event, and no routing depends on this package. Edges and nodes order the
 * regions by their own measurements.
 */
@NullMarked
package dev.vt.control.fleet.roundtrip;

import org.jspecify.annotations.NullMarked;
