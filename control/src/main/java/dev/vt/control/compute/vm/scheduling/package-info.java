/**
 * Chooses the node of a VM when it starts, is copied or migrates, and preempts VMs of lower priority.
 */
@NullMarked
package dev.vt.control.compute.vm.scheduling;

import org.jspecify.annotations.NullMarked;
