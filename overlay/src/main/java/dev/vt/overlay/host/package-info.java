/**
 * The host's addresses, routes and sysctls as values. Their owners declare each {@link dev.vt.overlay.host.HostSetting} once, to create
 * it and to restore it after another program has changed it.
 */
@NullMarked
package dev.vt.overlay.host;

import org.jspecify.annotations.NullMarked;
