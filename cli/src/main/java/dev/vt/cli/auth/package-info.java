/** Commands that sign in and out, and manage personal tokens. */
@NullMarked
package dev.vt.cli.auth;

import org.jspecify.annotations.NullMarked;
