/** Commands for releases, and the flags that select or create the release to deploy. */
@NullMarked
package dev.vt.cli.release;

import org.jspecify.annotations.NullMarked;
