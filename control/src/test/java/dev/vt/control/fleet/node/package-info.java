@NullMarked
package dev.vt.control.fleet.node;

import org.jspecify.annotations.NullMarked;
