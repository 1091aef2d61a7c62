@NullMarked
package dev.vt.control.cluster.time;

import org.jspecify.annotations.NullMarked;
