@NullMarked
package dev.vt.control.previews;

import org.jspecify.annotations.NullMarked;
