/** {@code vt regions}: the locations of a cluster's machines. */
@NullMarked
package dev.vt.cli.region;

import org.jspecify.annotations.NullMarked;
