/** Commands for service principals. */
@NullMarked
package dev.vt.cli.principal;

import org.jspecify.annotations.NullMarked;
