/** Commands for the cluster's machines: nodes, edges and the enrollment tokens with which machines join. */
@NullMarked
package dev.vt.cli.node;

import org.jspecify.annotations.NullMarked;
