/** Commands that open a session to an instance: {@code vt exec}, {@code vt ssh} and {@code vt port-forward}. */
@NullMarked
package dev.vt.cli.exec;

import org.jspecify.annotations.NullMarked;
