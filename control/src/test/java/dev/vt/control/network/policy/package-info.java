/** Tests of network policies. */
@NullMarked
package dev.vt.control.network.policy;

import org.jspecify.annotations.NullMarked;
