/**
 * The machines that join the cluster: nodes, edges, their enrollment, and the rotation of the CA that signs their
 * certificates. {@link dev.vt.control.fleet.FleetDomain} wires the domain.
 */
@NullMarked
package dev.vt.control.fleet;

import org.jspecify.annotations.NullMarked;
