@NullMarked
package dev.vt.control.server.overview;

import org.jspecify.annotations.NullMarked;
