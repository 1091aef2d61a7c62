/**
 * One run: it starts a cluster of real servers and clients, injects faults from a seed, and checks the result.
 *
 * <pre>
 * Cluster.found ── Workload.start ── Injector: step, heal, agree; step, heal, agree; … ── Workload.stop ── ResultChecker
 * </pre>
 *
 * <p>Every violation is reported; nothing is retried to make it disappear.
 */
@NullMarked
package dev.vt.simulation.run;

import org.jspecify.annotations.NullMarked;
