/** Commands that list, scale and restart the process types of an environment. */
@NullMarked
package dev.vt.cli.process;

import org.jspecify.annotations.NullMarked;
