/**
 * Edges: the hosts that run ingress. An edge serves routes and their ready instances, and reports whether it could bind
 * each route.
 *
 * <pre>enrolled → active ⇄ draining → disabled → active;  any → revoked (final)</pre>
 *
 * <p>An edge becomes active when it first connects. One that has not connected an hour after enrollment is revoked.
 */
@NullMarked
package dev.vt.control.fleet.edge;

import org.jspecify.annotations.NullMarked;
