/**
 * The driver interface for virtual machines: {@link dev.vt.runtime.VmDriver} and its value types, and
 * {@link dev.vt.runtime.VmDrivers} for a host with several drivers.
 *
 * <p><b>Architecture Invariant:</b> nothing here depends on instances, plans or servers; those belong to the agent.
 */
@NullMarked
package dev.vt.runtime;

import org.jspecify.annotations.NullMarked;
