/**
 * An edge: a host that runs ingress. What it serves comes from routes and ready instances; what it reports is whether it could.
 *
 * <pre>enrolled → active ⇄ draining → disabled → active;  any → revoked (final)</pre>
 *
 * <p>An edge is active from its first stream; one that has not come an hour after it enrolled is revoked (SC-4).
 */
@NullMarked
package dev.vt.control.fleet.edge;

import org.jspecify.annotations.NullMarked;
