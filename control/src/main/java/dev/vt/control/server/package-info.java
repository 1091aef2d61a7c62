/**
 * The assembled server. {@link dev.vt.control.server.ControlPlane} starts and stops it, {@code Domains} connects the
 * wiring classes of the domains, and {@code ServerGroup} represents the other servers. This is the highest domain: no
 * other imports it.
 */
@NullMarked
package dev.vt.control.server;

import org.jspecify.annotations.NullMarked;
