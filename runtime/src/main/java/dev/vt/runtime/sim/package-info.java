/**
 * In-memory virtual machines for tests, simulations and development without QEMU. A {@link dev.vt.runtime.sim.SimHost}
 * holds the VMs, the clock and the fault script. Each agent uses it through a {@link dev.vt.runtime.sim.SimDriver}, so
 * VMs survive an agent crash as real ones do.
 *
 * <p>A {@link dev.vt.runtime.sim.SimGuest} implements the real protocol on each VM's control channel and simulates the
 * rest: an idle workload, health probes and exec sessions.
 *
 * <p><b>Architecture Invariant:</b> isolation is {@code none}; placement for tenants never uses this driver.
 */
@NullMarked
package dev.vt.runtime.sim;

import org.jspecify.annotations.NullMarked;
