/**
 * The metrics, access log, health checks and status of an edge. The endpoints are served on a separate port, by default
 * on loopback.
 */
@NullMarked
package dev.vt.edge.observe;

import org.jspecify.annotations.NullMarked;
