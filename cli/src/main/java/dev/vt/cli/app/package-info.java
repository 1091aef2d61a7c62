/** Commands for apps. */
@NullMarked
package dev.vt.cli.app;

import org.jspecify.annotations.NullMarked;
