@NullMarked
package dev.vt.control.postgres;

import org.jspecify.annotations.NullMarked;
