/**
 * Routes. A route maps what an edge accepts (a hostname by SNI, HTTP requests for a hostname and path prefix, or a
 * whole
 * port) to a process type in an environment, or to a standalone VM. A route to a VM belongs to an environment like
 * any other, but only operators create or change it, and it is deleted with the VM (ADR 229).
 *
 * <pre>
 * Absent ──Create──► Live ──Delete──► Gone
 *    └──Create, unverified──► Pending ──Verify──► Live
 *                                └──Delete──► Gone        Update does not change the state
 * </pre>
 *
 * <p>A route is created through the API ({@code managed_by=api}) or by a deploy ({@code manifest}). A deploy makes the
 * manifest routes equal to the list in the manifest and never touches the others. A pending route is in no edge's
 * table.
 *
 * <p>Claims in the log enforce these invariants:
 *
 * <ul>
 * <li>A hostname belongs to one org, and to one environment unless all of its routes are HTTP routes.
 * <li>A hostname and port have either one passthrough route, or one HTTP route per path prefix.
 * <li>A raw port has one route and no routes of another kind.
 * </ul>
 *
 * <p>Deleting the last route of a hostname or port releases it. The hostname is at first reserved for its org
 * ({@code network.hostname}, ADR 51). The route counts are rows of this package's views, which are compared when the
 * batch
 * is applied.
 *
 * <p>A route does not record whether a backend responds; {@code RouteEndpoint} reports that.
 */
@NullMarked
package dev.vt.control.network.route;

import org.jspecify.annotations.NullMarked;
