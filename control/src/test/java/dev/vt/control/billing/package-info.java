/** Tests of billing. */
@NullMarked
package dev.vt.control.billing;

import org.jspecify.annotations.NullMarked;
