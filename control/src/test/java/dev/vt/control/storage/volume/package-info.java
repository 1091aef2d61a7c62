@NullMarked
package dev.vt.control.storage.volume;

import org.jspecify.annotations.NullMarked;
