package dev.vt.control.compute.vmnetwork;

import org.jspecify.annotations.Nullable;

/**
 * A VM in a network. Its addresses have no prefix length.
 *
 * @param ipv4 null if the network has no IPv4 prefix
 */
record NetworkMember(String vmId, String ipv6, @Nullable String ipv4) {}
