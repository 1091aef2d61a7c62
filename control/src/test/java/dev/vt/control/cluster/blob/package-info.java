/** Tests of blob replication between servers. */
@NullMarked
package dev.vt.control.cluster.blob;

import org.jspecify.annotations.NullMarked;
