/** Tests. */
@NullMarked
package dev.vt.control.network.overlay;

import org.jspecify.annotations.NullMarked;
