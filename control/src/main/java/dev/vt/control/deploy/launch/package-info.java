/** What {@code vt launch} asks before it writes a manifest: a free hostname, and the ports of an image. It stores nothing. */
@NullMarked
package dev.vt.control.deploy.launch;

import org.jspecify.annotations.NullMarked;
