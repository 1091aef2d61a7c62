package dev.vt.overlay.filter;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.address.Translation;
import dev.vt.overlay.translate.Uplink;
import java.util.List;
import java.util.stream.Stream;

/** What the parts of a node's table are generated from, and the forms that an address has in it. */
record FilterInput(FilterScope scope, NodeNetwork network, Uplink uplink, Subnet subnet, Ipv4Addresses members) {
    FilterInput(FilterScope scope, NodeNetwork network, Uplink uplink) {
        this(scope, network, uplink, Subnet.parse(network.subnet()), Ipv4Addresses.of(network));
    }

    /**
     * Returns the /96 by which IPv6 packets for IPv4 hosts are routed: the translator's, or on a node without IPv4 the
     * provider's. Destinations are rewritten to it before they are filtered.
     */
    Ipv6Prefix nat64() {
        return uplink.ipv4() ? scope.translatorPrefix() : uplink.providerNat64().orElse(Translation.PREFIX);
    }

    /** Returns the part of a prefix of the plan that is IPv6. */
    static Stream<String> ipv6Part(Ipv6Prefix prefix) {
        return Translation.PREFIX.contains(prefix) ? Stream.empty() : Stream.of(prefix.toString());
    }

    static Stream<String> ipv4Part(Ipv6Prefix prefix) {
        return Translation.ipv4(prefix).stream();
    }

    /** Returns the IPv4 part as IPv6 packets address it. */
    Stream<String> nat64Part(Ipv6Prefix prefix) {
        return ipv4Part(prefix).map(ipv4 -> Translation.embed(nat64(), ipv4).toString());
    }

    /** Returns the address that an IPv4 address has in packets from and to the translator. */
    String translated(String ipv4) {
        return Translation.embed(scope.translatorPrefix(), ipv4).address();
    }

    List<String> ipv6(Environment env) {
        return env.members().stream().map(NodeNetwork.Member::address).toList();
    }

    List<String> ipv4(Environment env) {
        return ipv6(env).stream()
                .flatMap(address -> members.ipv4(Ipv6Prefix.parse(address)).stream())
                .toList();
    }

    /** Returns the sources of an environment's IPv6 packets: its members, and their translated IPv4 addresses. */
    List<String> ipv6Sources(Environment env) {
        return Stream.concat(ipv6(env).stream(), ipv4(env).stream().map(this::translated))
                .toList();
    }
}
