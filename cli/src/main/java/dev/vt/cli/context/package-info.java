/** Commands for the client's contexts and settings. */
@NullMarked
package dev.vt.cli.context;

import org.jspecify.annotations.NullMarked;
