@NullMarked
package dev.vt.control.fleet.enrollment;

import org.jspecify.annotations.NullMarked;
