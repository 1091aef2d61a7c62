package dev.vt.control.compute.vmnetwork;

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
 * What a network is, for as long as it is there.
 *
 * @param name unique in the cluster
 * @param vni its number on the wire (RFC 7348), never another one's
 * @param cidr4 null: its VMs have no IPv4 addresses
 * @param mtu of its interfaces, bytes
 */
record NetworkDefinition(
        String name, int vni, Ipv6Prefix cidr6, @Nullable Ipv4Range cidr4, int mtu, Span span, Gateway gateway) {
    /** Of the mesh, less what carries a frame through it (S1): 40 for IPv6, 8 for UDP, 8 for VXLAN, 14 for the frame's head. */
    static final int MTU = 1420 - 70;

    static final int MIN_MTU = 1280;

    /** Which of its VMs reach each other. */
    enum Span {
        /** Those on one node. */
        NODE(9000),
        CLUSTER(MTU);

        private final int mostMtu;

        Span(int mostMtu) {
            this.mostMtu = mostMtu;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** @throws IllegalArgumentException if it is none */
        static Span of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    /** What leads out of it. A VM's way out is {@code eth0}, whatever networks it is in. */
    enum Gateway {
        NONE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** @throws IllegalArgumentException if it is none */
        static Gateway of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    /** One that spans the cluster, as all did once. */
    NetworkDefinition(String name, int vni, Ipv6Prefix cidr6, @Nullable Ipv4Range cidr4) {
        this(name, vni, cidr6, cidr4, MTU, Span.CLUSTER, Gateway.NONE);
    }

    private static final int LONGEST_V6 = 120;
    private static final int SHORTEST_V6 = 48;
    private static final int LONGEST_V4 = 29;
    private static final List<Ipv6Prefix> TAKEN = List.of(
            Ipv6Prefix.parse("::/8"),
            Ipv6Prefix.parse("64:ff9b::/32"),
            Ipv6Prefix.parse("fe80::/10"),
            Ipv6Prefix.parse("ff00::/8"));
    private static final List<Ipv4Range> PRIVATE =
            List.of(Ipv4Range.parse("172.16.0.0/16"), Ipv4Range.parse("192.168.0.0/16"));

    NetworkDefinition named(String other) {
        return new NetworkDefinition(other, vni, cidr6, cidr4, mtu, span, gateway);
    }

    /** Nobody else's by all chance (RFC 4193): 40 bits that the id decides, which is random. */
    static Ipv6Prefix local(String networkId) {
        byte[] hash = Digests.sha256(networkId.getBytes(StandardCharsets.UTF_8));
        return Ipv6Prefix.parse("fd%02x:%02x%02x:%02x%02x::/64".formatted(hash[0], hash[1], hash[2], hash[3], hash[4]));
    }

    /**
     * Why VMs could not use it beside the platform's network.
     *
     * @param cluster the prefix that the platform's own addresses are of
     */
    Optional<Problem> problem(Ipv6Prefix cluster) {
        if (mtu < MIN_MTU || mtu > span.mostMtu) {
            return invalid("mtu must be from " + MIN_MTU + " to " + span.mostMtu + " in a network that spans the "
                    + span.word());
        }
        if (cidr6.length() < SHORTEST_V6 || cidr6.length() > LONGEST_V6) {
            return invalid("cidr6 must be a prefix of /" + SHORTEST_V6 + " to /" + LONGEST_V6);
        }
        if (cluster.contains(cidr6) || cidr6.contains(cluster)) {
            return invalid("cidr6 overlaps the cluster's own prefix " + cluster);
        }
        if (TAKEN.stream().anyMatch(taken -> taken.contains(cidr6))) {
            return invalid("cidr6 is no unicast prefix");
        }
        if (cidr4 != null && (cidr4.length() > LONGEST_V4 || !isPrivate(cidr4.first()))) {
            return invalid("cidr4 must be a private prefix (RFC 1918) of /16 to /" + LONGEST_V4);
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
