@NullMarked
package dev.vt.control.compute.vmnetwork;

import org.jspecify.annotations.NullMarked;
