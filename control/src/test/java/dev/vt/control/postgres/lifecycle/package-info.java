@NullMarked
package dev.vt.control.postgres.lifecycle;

import org.jspecify.annotations.NullMarked;
