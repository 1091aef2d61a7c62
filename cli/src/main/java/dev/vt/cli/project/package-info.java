/** Commands for projects. */
@NullMarked
package dev.vt.cli.project;

import org.jspecify.annotations.NullMarked;
