/**
 * Commands for network policy and addressing: egress, network policies, IPv4 addresses, VM networks, the overlay and
 * its address allocations.
 */
@NullMarked
package dev.vt.cli.network;

import org.jspecify.annotations.NullMarked;
