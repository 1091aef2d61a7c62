/**
 * The building blocks that every resource uses: the HTTP layer, the resource kit and the OpenAPI document. This is the
 * lowest domain and imports no other.
 */
@NullMarked
package dev.vt.control.framework;

import org.jspecify.annotations.NullMarked;
