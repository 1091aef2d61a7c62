/**
 * Multiplexes byte streams over one ordered link of frames. {@code vt port-forward} uses it to carry its connections
 * through an exec session, in frame types 0x20 to 0x24.
 *
 * <pre>
 * client socket ⇄ {@link dev.vt.kernel.tunnel.TunnelStream} ⇄ {@link dev.vt.kernel.tunnel.Tunnel} ⇄ frames ⇄ Tunnel ⇄ TunnelStream ⇄ port in the guest
 * </pre>
 *
 * <p>Each stream has its own credit in each direction, so an unread stream does not block the others, and the thread
 * that receives frames never waits.
 */
@NullMarked
package dev.vt.kernel.tunnel;

import org.jspecify.annotations.NullMarked;
