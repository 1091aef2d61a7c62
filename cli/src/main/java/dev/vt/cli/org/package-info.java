/** Commands for organizations. */
@NullMarked
package dev.vt.cli.org;

import org.jspecify.annotations.NullMarked;
