/**
 * Reads {@code .env} files by Docker Compose's rules. Only {@code ${NAME}} of an earlier line is expanded, and the reader's own
 * environment is never consulted. Messages name lines and keys, never values.
 */
@NullMarked
package dev.vt.manifest.dotenv;

import org.jspecify.annotations.NullMarked;
