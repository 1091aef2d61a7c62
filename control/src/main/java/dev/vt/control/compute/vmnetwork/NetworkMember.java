package dev.vt.control.compute.vmnetwork;

import org.jspecify.annotations.Nullable;

/**
 * A VM in a network.
 *
 * @param ipv6 without prefix length, as {@code ipv4}
 * @param ipv4 null: the network has none
 */
record NetworkMember(String vmId, String ipv6, @Nullable String ipv4) {}
