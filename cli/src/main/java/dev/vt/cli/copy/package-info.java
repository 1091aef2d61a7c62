/** Copies local files to and from instances, and into new volumes. */
@NullMarked
package dev.vt.cli.copy;

import org.jspecify.annotations.NullMarked;
