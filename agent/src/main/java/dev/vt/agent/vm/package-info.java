/**
 * Standalone VMs on their node. A VM is a series of runs on one persistent disk. Each run has the lifecycle of an
 * instance ({@link dev.vt.agent.instance}); this package decides when the next run may start, so that two runs of a VM
 * never overlap.
 */
@NullMarked
package dev.vt.agent.vm;

import org.jspecify.annotations.NullMarked;
