/** Tests. */
@NullMarked
package dev.vt.control.network.ipv4;

import org.jspecify.annotations.NullMarked;
