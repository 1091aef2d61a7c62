@NullMarked
package dev.vt.control.compute.vm;

import org.jspecify.annotations.NullMarked;
