/**
 * Simulates several hosts on one machine: IPv6-only network namespaces on a bridge, with partitions and packet loss.
 */
@NullMarked
package dev.vt.testkit.host;

import org.jspecify.annotations.NullMarked;
