/** The HTTP endpoints of databases, and their problems. */
@NullMarked
package dev.vt.control.postgres.api;

import org.jspecify.annotations.NullMarked;
