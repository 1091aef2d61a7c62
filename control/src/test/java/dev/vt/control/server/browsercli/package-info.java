@NullMarked
package dev.vt.control.server.browsercli;

import org.jspecify.annotations.NullMarked;
