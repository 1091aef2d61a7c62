@NullMarked
package dev.vt.control.crypto.ca;

import org.jspecify.annotations.NullMarked;
