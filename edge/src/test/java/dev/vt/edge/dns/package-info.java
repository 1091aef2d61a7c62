@NullMarked
package dev.vt.edge.dns;

import org.jspecify.annotations.NullMarked;
