package dev.vt.overlay.address;

import dev.vt.api.node.NodeNetwork;
import dev.vt.kernel.GuestGateway;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The IPv4 addresses of guests, from the shared range of RFC 6598. They are not stored: each follows from the guest's
 * IPv6 address, so it is the same on every node and survives a migration. Each node has one /20, and the first /20
 * holds the addresses that all nodes have.
 */
public final class Ipv4Addresses {
    public static final int PREFIX_LENGTH = 10;
    public static final String RANGE = "100.64.0.0/" + PREFIX_LENGTH;

    /** The default gateway and IPv4 resolver of guests. It avoids 100.64.0.1, which many networks use. */
    public static final String GATEWAY = GuestGateway.IPV4;

    /** The source of the translator's ICMP errors. */
    public static final String TRANSLATOR = "100.64.15.253";

    /** The source of IPv6 connections to IPv4 hosts, between translation and masquerading. */
    public static final String NAT64_SOURCE = "100.64.15.252";

    /** The addresses that stand for IPv6 hosts outside the cluster. */
    public static final String ALIASES = "100.64.8.0/22";

    /** The number of addresses of one node. Instance numbers that differ by a multiple of it share an address. */
    public static final int PER_NODE = 4096;

    public static final Ipv4Addresses NONE = new Ipv4Addresses(Map.of());

    private static final long FIRST = 100L << 24 | 64 << 16;
    private static final int NODES = 1022;

    private final Map<Ipv6Prefix, String> byIpv6;
    private final Map<String, Ipv6Prefix> byIpv4;

    private Ipv4Addresses(Map<String, Ipv6Prefix> byIpv4) {
        this.byIpv4 = Map.copyOf(byIpv4);
        this.byIpv6 = new TreeMap<>();
        byIpv4.forEach((ipv4, ipv6) -> byIpv6.put(ipv6, ipv4));
    }

    /** Returns a guest's IPv4 address, or empty if the IPv6 address is not in a node's block. */
    public static Optional<String> ofGuest(Ipv6Prefix address) {
        return Subnet.of(address)
                .ordinal(address)
                .map(ordinal -> Translation.dotted(
                        FIRST + (1L + Math.floorMod(ordinal - 1, NODES)) * PER_NODE + address.low(48) % PER_NODE));
    }

    /**
     * Returns the addresses of a plan's members. The scheduler keeps them distinct, but two members can still share
     * one if an earlier release placed them, or if their nodes joined 1022 nodes apart. Neither then has IPv4.
     */
    public static Ipv4Addresses of(NodeNetwork network) {
        Map<String, Ipv6Prefix> owners = new HashMap<>();
        Set<String> shared = new HashSet<>();
        for (NodeNetwork.Environment env : network.environments()) {
            for (NodeNetwork.Member member : env.members()) {
                Ipv6Prefix address = Ipv6Prefix.parse(member.address());
                ofGuest(address)
                        .filter(ipv4 -> !address.equals(owners.computeIfAbsent(ipv4, _ -> address)))
                        .ifPresent(shared::add);
            }
        }
        owners.keySet().removeAll(shared);
        return new Ipv4Addresses(owners);
    }

    public Optional<String> ipv4(Ipv6Prefix member) {
        return Optional.ofNullable(byIpv6.get(member));
    }

    public Optional<Ipv6Prefix> member(String ipv4) {
        return Optional.ofNullable(byIpv4.get(ipv4));
    }

    /** Returns each member's IPv4 address, sorted by its IPv6 address. */
    public Map<Ipv6Prefix, String> all() {
        return Collections.unmodifiableMap(byIpv6);
    }
}
