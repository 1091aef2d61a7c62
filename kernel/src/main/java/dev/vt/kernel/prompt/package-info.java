/**
 * The link between a server and the sandboxed prompt of a browser CLI session. Both ends use it; unlike the rest of
 * this module, it does I/O.
 */
@NullMarked
package dev.vt.kernel.prompt;

import org.jspecify.annotations.NullMarked;
