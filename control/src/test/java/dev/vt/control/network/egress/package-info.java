/** Tests. */
@NullMarked
package dev.vt.control.network.egress;

import org.jspecify.annotations.NullMarked;
