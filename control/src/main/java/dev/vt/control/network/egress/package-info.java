/**
 * Egress rules, which limit what an environment's instances may reach outside the cluster: everything, a list of
 * destinations, or nothing.
 *
 * <p>The cluster's configuration ({@code network.egress}) is an upper limit, so the effective egress is what both it
 * and the environment allow. The setting is an event of the environment, and is sent in the plan of each node that runs
 * its instances. Revoked access ends immediately, including open connections.
 */
@NullMarked
package dev.vt.control.network.egress;

import org.jspecify.annotations.NullMarked;
