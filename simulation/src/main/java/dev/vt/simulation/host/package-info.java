/**
 * The simulated machines: network namespaces, data directories on separate file systems, and real servers in them.
 *
 * <pre>
 *   hub (the harness and its clients, bridge fd76:7400::ff)
 *    ├── host 1 fd76:7400::1   vt server, PostgreSQL; data on a tmpfs; its own /etc
 *    ├── host 2 fd76:7400::2
 *    └── host 3 fd76:7400::3
 * </pre>
 *
 * <p>{@code e2e/faults.sh}, which outlives this program, creates and removes the namespaces. Mounts are private and
 * disappear
 * with their last process.
 */
@NullMarked
package dev.vt.simulation.host;

import org.jspecify.annotations.NullMarked;
