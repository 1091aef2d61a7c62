@NullMarked
package dev.vt.control.compute.exec;

import org.jspecify.annotations.NullMarked;
