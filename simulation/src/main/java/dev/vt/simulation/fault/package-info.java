/**
 * Faults as data. A {@link dev.vt.simulation.fault.FaultPlan} is determined by its seed, and
 * {@code dev.vt.simulation.run} executes it.
 */
@NullMarked
package dev.vt.simulation.fault;

import org.jspecify.annotations.NullMarked;
