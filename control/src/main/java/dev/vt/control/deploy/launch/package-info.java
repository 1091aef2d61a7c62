/**
 * The queries that {@code vt launch} makes before it writes a manifest: a default hostname, and the ports of an image.
 * Stores nothing.
 */
@NullMarked
package dev.vt.control.deploy.launch;

import org.jspecify.annotations.NullMarked;
