/** The documents that servers send to edges, as JSON with snake-case names. */
@NullMarked
package dev.vt.api.edge;

import org.jspecify.annotations.NullMarked;
