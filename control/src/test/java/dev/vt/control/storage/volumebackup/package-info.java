@NullMarked
package dev.vt.control.storage.volumebackup;

import org.jspecify.annotations.NullMarked;
