/**
 * A VM that a person owns (cluster.md §5): made from an OCI image, or with the disk of another, with a disk that stays.
 *
 * <pre>
 * stopped ──start──► scheduling ──node found──► starting ──► running ⇄ pause, resume ⇄ paused
 *    ▲                                             ▲  └─► error        │ stop; or it ended by itself
 *    └───────────────────── stopping ◄─────────────┼───────────────────┘
 *                                              reboot, start
 * stopped, error (forced: any) ──delete──► deleting ──the node has freed the disk──► deleted
 * </pre>
 *
 * <p>It gets a node, an address and a disk there at its first start, and keeps them ({@code docs/adr/0074}). Each start raises
 * {@code run_epoch}, in the batch that reserves the memory: what a node says of a lower epoch is not heard, and no node begins one (H1).
 * {@link dev.vt.control.compute.vm.VmScheduler} places by the planner core of instances, so both share one account of each node's memory.
 *
 * <p>One operation at a time is done with its disk ({@link dev.vt.control.compute.vm.VmOperation}, {@code docs/adr/0100}). What is made by one is {@code creating} until
 * it has ended, and gone if it failed. A template is a VM that never starts ({@code docs/adr/0101}).
 *
 * <p>What an event makes of a VM is said once, by {@link dev.vt.control.compute.vm.VmDecider#evolve}: the view keeps what it answers.
 */
@NullMarked
package dev.vt.control.compute.vm;

import org.jspecify.annotations.NullMarked;
