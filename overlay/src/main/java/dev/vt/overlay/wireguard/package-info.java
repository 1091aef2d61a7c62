/**
 * Reads and configures a WireGuard device, in the kernel or in {@code wireguard-go}. See section 2 of <a
 * href="https://www.wireguard.com/papers/wireguard.pdf">the paper</a> for the meaning of {@code allowed}, and the <a
 * href="https://www.wireguard.com/xplatform/">userspace documentation</a> for the configuration protocol.
 *
 * <p><b>Architecture Invariant:</b> a private key is written only to its file and to the device. It never appears in
 * {@code toString} or in an error message.
 */
@NullMarked
package dev.vt.overlay.wireguard;

import org.jspecify.annotations.NullMarked;
