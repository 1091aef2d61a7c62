/** The commands {@code vt sites drift} and {@code vt sites promote}. */
@NullMarked
package dev.vt.cli.site.promotion;

import org.jspecify.annotations.NullMarked;
