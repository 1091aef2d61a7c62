/** Commands about the client itself: {@code vt version}, {@code vt completion} and {@code vt api}. */
@NullMarked
package dev.vt.cli.client;

import org.jspecify.annotations.NullMarked;
