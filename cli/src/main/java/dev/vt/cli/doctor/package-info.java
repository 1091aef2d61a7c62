/** The {@code vt doctor} command and its checks. */
@NullMarked
package dev.vt.cli.doctor;

import org.jspecify.annotations.NullMarked;
