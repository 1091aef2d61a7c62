/**
 * The cluster's own record: its id, name, IPv6 prefix, feature level and current leader. {@code cluster.membership} writes the events; this
 * package holds the view, so that any package can read it.
 */
@NullMarked
package dev.vt.control.cluster.metadata;

import org.jspecify.annotations.NullMarked;
