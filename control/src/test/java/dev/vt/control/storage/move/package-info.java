@NullMarked
package dev.vt.control.storage.move;

import org.jspecify.annotations.NullMarked;
