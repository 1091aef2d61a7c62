package dev.vt.control.compute.vmnetwork;

import dev.vt.api.node.WorkloadSpec.Lan;
import dev.vt.control.cluster.config.Ipv4Range;
import dev.vt.kernel.Digests;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.overlay.address.Ipv6Prefix;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a network.
 *
 * @param name unique in the cluster
 * @param vni the VXLAN network identifier (RFC 7348); never reused
 * @param cidr4 null if its VMs have no IPv4 addresses
 * @param mtu the MTU of its interfaces, in bytes
 * @param lan null for a private network
 */
record NetworkDefinition(
        String name,
        int vni,
        Ipv6Prefix cidr6,
        @Nullable Ipv4Range cidr4,
        int mtu,
        Span span,
        Gateway gateway,
        @Nullable Lan lan) {
    /**
     * The mesh's MTU less the encapsulation overhead: 40 bytes for IPv6, 8 for UDP, 8 for VXLAN and 14 for the Ethernet
     * header.
     */
    static final int MTU = 1420 - 70;

    static final int MIN_MTU = 1280;

    static final int LAN_MTU = 1500;

    /** The prefix of a bridged network: the LAN assigns all other addresses. */
    static final Ipv6Prefix LINK_LOCAL = Ipv6Prefix.parse("fe80::/64");

    /** The extent of a network: which of its VMs can reach each other. */
    enum Span {
        /** Only VMs on the same node. */
        NODE(9000),
        CLUSTER(MTU);

        private final int maxMtu;

        Span(int maxMtu) {
            this.maxMtu = maxMtu;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** @throws IllegalArgumentException if the word is not a span */
        static Span of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    /** The network's gateway. There is none: a VM's default route is always through {@code eth0}. */
    enum Gateway {
        NONE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** @throws IllegalArgumentException if the word is not a gateway */
        static Gateway of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    /** Creates a network that spans the cluster, with the default MTU. */
    NetworkDefinition(String name, int vni, Ipv6Prefix cidr6, @Nullable Ipv4Range cidr4) {
        this(name, vni, cidr6, cidr4, MTU, Span.CLUSTER, Gateway.NONE, null);
    }

    private static final int MAX_PREFIX_V6 = 120;
    private static final int MIN_PREFIX_V6 = 48;
    private static final int MAX_PREFIX_V4 = 29;
    private static final List<Ipv6Prefix> RESERVED = List.of(
            Ipv6Prefix.parse("::/8"),
            Ipv6Prefix.parse("64:ff9b::/32"),
            Ipv6Prefix.parse("fe80::/10"),
            Ipv6Prefix.parse("ff00::/8"));
    private static final List<Ipv4Range> PRIVATE =
            List.of(Ipv4Range.parse("172.16.0.0/16"), Ipv4Range.parse("192.168.0.0/16"));

    NetworkDefinition named(String other) {
        return new NetworkDefinition(other, vni, cidr6, cidr4, mtu, span, gateway, lan);
    }

    /** Returns a unique local prefix (RFC 4193) whose 40 random bits are derived from the network's id. */
    static Ipv6Prefix local(String networkId) {
        byte[] hash = Digests.sha256(networkId.getBytes(StandardCharsets.UTF_8));
        return Ipv6Prefix.parse("fd%02x:%02x%02x:%02x%02x::/64".formatted(hash[0], hash[1], hash[2], hash[3], hash[4]));
    }

    /**
     * Validates the settings and returns the first problem.
     *
     * @param cluster the cluster's overlay prefix, which the network must not overlap
     */
    Optional<Problem> problem(Ipv6Prefix cluster) {
        if (lan != null) {
            return cidr4 == null && cidr6.equals(LINK_LOCAL) && span == Span.CLUSTER
                    ? Optional.empty()
                    : invalid(
                            "a bridged network takes no cidr4, cidr6 or span: its VMs get their addresses from the LAN");
        }
        if (mtu < MIN_MTU || mtu > span.maxMtu) {
            return invalid("mtu must be from " + MIN_MTU + " to " + span.maxMtu + " in a network that spans the "
                    + span.word());
        }
        if (cidr6.length() < MIN_PREFIX_V6 || cidr6.length() > MAX_PREFIX_V6) {
            return invalid("cidr6 must be a prefix of /" + MIN_PREFIX_V6 + " to /" + MAX_PREFIX_V6);
        }
        if (cluster.contains(cidr6) || cidr6.contains(cluster)) {
            return invalid("cidr6 overlaps the cluster's own prefix " + cluster);
        }
        if (RESERVED.stream().anyMatch(taken -> taken.contains(cidr6))) {
            return invalid("cidr6 must be a unicast prefix");
        }
        if (cidr4 != null && (cidr4.length() > MAX_PREFIX_V4 || !isPrivate(cidr4.first()))) {
            return invalid("cidr4 must be a private prefix (RFC 1918) of /16 to /" + MAX_PREFIX_V4);
        }
        return Optional.empty();
    }

    private static boolean isPrivate(long address) {
        return address >> 24 == 10
                || address >> 20 == PRIVATE.getFirst().first() >> 20
                || PRIVATE.getLast().contains(address);
    }

    private static Optional<Problem> invalid(String why) {
        return Optional.of(Problem.of(ErrorCode.INVALID_ARGUMENT, why));
    }
}
