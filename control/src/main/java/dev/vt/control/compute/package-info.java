/**
 * Running workloads: placement of instances, standalone VMs and their networks, tasks, exec sessions and logs. {@link
 * dev.vt.control.compute.ComputeDomain} wires the domain.
 */
@NullMarked
package dev.vt.control.compute;

import org.jspecify.annotations.NullMarked;
