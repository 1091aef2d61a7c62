/** Value types for IPv6 addresses and prefixes, and the layout of the cluster's prefix. */
@NullMarked
package dev.vt.overlay.address;

import org.jspecify.annotations.NullMarked;
