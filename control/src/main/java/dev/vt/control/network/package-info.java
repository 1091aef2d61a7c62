/**
 * Traffic to, from and between workloads: routes, hostnames, certificates, IPv4 addresses, network policies, egress
 * rules and the overlay. {@link dev.vt.control.network.NetworkDomain} wires the domain.
 */
@NullMarked
package dev.vt.control.network;

import org.jspecify.annotations.NullMarked;
