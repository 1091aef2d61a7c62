/**
 * The control plane itself: its event store, cluster record, servers, configuration, backups, event stream, metrics and health. {@link
 * dev.vt.control.cluster.ClusterDomain} wires the domain.
 */
@NullMarked
package dev.vt.control.cluster;

import org.jspecify.annotations.NullMarked;
