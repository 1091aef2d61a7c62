/**
 * Standalone VMs: machines with a persistent disk that an operator creates from an OCI image or from the disk of
 * another VM.
 *
 * <pre>
 * stopped ──start──► scheduling ──node found──► starting ──► running ⇄ pause, resume ⇄ paused
 *    ▲                                             ▲  └─► error        │ stop, or guest shutdown
 *    └───────────────────── stopping ◄─────────────┼───────────────────┘
 *                                              reboot, start
 * stopped, error (forced: any) ──delete──► deleting ──the node has freed the disk──► deleted
 * </pre>
 *
 * <p>A VM gets a node, an address and a disk at its first start, and retains them. Each start
 * increments
 * {@code run_epoch} in the batch that reserves the memory. The epoch is a fencing token: reports with a lower epoch are
 * ignored,
 * and no node starts a run with one. {@link dev.vt.control.compute.vm.scheduling.VmScheduler} uses the same planner as instances,
 * so both
 * share one account of each node's memory.
 *
 * <p>A VM has at most one disk operation at a time ({@link dev.vt.control.compute.vm.state.VmOperation}). A VM
 * that an operation creates is {@code creating} until the operation ends, and is deleted if it fails. A template is a
 * VM that never starts.
 *
 * <p>{@link dev.vt.control.compute.vm.state.VmDecider#evolve} is the only definition of how events change a VM; the
 * projection stores
 * its result.
 */
@NullMarked
package dev.vt.control.compute.vm;

import org.jspecify.annotations.NullMarked;
