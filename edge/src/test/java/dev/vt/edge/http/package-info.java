/** Tests of {@code edge.http}. */
@NullMarked
package dev.vt.edge.http;

import org.jspecify.annotations.NullMarked;
