/** {@code vt preview}: short-lived environments for branches. */
@NullMarked
package dev.vt.cli.preview;

import org.jspecify.annotations.NullMarked;
