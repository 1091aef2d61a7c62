/** Tests of disk imports and exports. */
@NullMarked
package dev.vt.control.compute.disktransfer;

import org.jspecify.annotations.NullMarked;
