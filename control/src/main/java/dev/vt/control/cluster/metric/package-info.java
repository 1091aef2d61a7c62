/**
 * The server's metrics, served to operators as OpenMetrics at {@code /metrics}.
 *
 * <p>{@link dev.vt.control.cluster.metric.Families} is the only list of metric families, and a label that is not
 * declared there cannot be written. Names of hosts, tenants and resources are never labels. A family has at most 200
 * series; further values are reported as {@code other}.
 */
@NullMarked
package dev.vt.control.cluster.metric;

import org.jspecify.annotations.NullMarked;
