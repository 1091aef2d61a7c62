/** Commands that list, restart and diagnose instances. */
@NullMarked
package dev.vt.cli.instance;

import org.jspecify.annotations.NullMarked;
