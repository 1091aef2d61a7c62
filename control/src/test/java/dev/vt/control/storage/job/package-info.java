@NullMarked
package dev.vt.control.storage.job;

import org.jspecify.annotations.NullMarked;
