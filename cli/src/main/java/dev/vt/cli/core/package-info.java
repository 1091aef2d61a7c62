/** The foundation of every command: the base class, global flags, session, sign-in and target resolution. */
@NullMarked
package dev.vt.cli.core;

import org.jspecify.annotations.NullMarked;
