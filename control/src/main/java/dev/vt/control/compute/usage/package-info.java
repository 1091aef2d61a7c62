/**
 * The recent CPU, memory and request history of instances, standalone VMs and nodes.
 *
 * <pre>
 * node heartbeats: CPU time and memory of the host and of each guest ─┐
 *                                                                     ├─► UsageSampler ─► UsageHistory ─► GET …/metrics
 * edge heartbeats: requests per second of each instance ──────────────┘   (every 5 s)     (ring buffers)
 * </pre>
 *
 * <p>Every server samples the heartbeats that it receives, so any server can answer. An edge reports to one server at a
 * time, so in Raft mode each server also fetches the request rates of the others. A value that no agent or edge
 * reports is null, never 0.
 *
 * <p><b>Architecture Invariant:</b> the history has a fixed size per series and a limit on their number. It is never
 * written to the event log, and no charge is based on it. Each server saves its own copy to a file.
 */
@NullMarked
package dev.vt.control.compute.usage;

import org.jspecify.annotations.NullMarked;
