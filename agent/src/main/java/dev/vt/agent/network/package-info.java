/**
 * The host side of VM networking. Each VM has one tap with {@code fe80::1/64}, a /128 route and a permanent neighbour
 * entry, so the host learns nothing from a guest. {@link dev.vt.agent.network.HostNetwork} applies the plan to the
 * packet filter, name server and mesh of {@code dev.vt.overlay}.
 */
@NullMarked
package dev.vt.agent.network;

import org.jspecify.annotations.NullMarked;
