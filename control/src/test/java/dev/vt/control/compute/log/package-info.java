@NullMarked
package dev.vt.control.compute.log;

import org.jspecify.annotations.NullMarked;
