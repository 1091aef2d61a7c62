package dev.vt.overlay.filter;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.api.node.NodeNetwork.Destination;
import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.Member;
import dev.vt.api.node.NodeNetwork.RoutedPort;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.PrivateRanges;
import dev.vt.overlay.address.ProcessAddress;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.address.Translation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines which rule of a node's plan applies to the first packet of a TCP connection. Pure. It is the reference for
 * {@link FilterTable}, which must give the same result for the same plan.
 */
public final class Paths {
    private static final Ipv6Prefix LINK_LOCAL = Ipv6Prefix.parse("fe80::/10");
    private static final Ipv6Prefix GATEWAY = Translation.prefix(Ipv4Addresses.GATEWAY);
    private static final int MAIL = 25;

    private final NodeNetwork network;
    private final Subnet subnet;
    private final boolean mail;
    private final Ipv6Prefix own;
    private final Map<Ipv6Prefix, Environment> envOf = new HashMap<>();
    private final Set<Target> routed = new HashSet<>();
    private final Set<Target> proxied = new HashSet<>();
    private final Set<Allowance> allowances;
    private final Set<Ipv6Prefix> underlay = new HashSet<>();
    private final List<Ipv6Prefix> opened;
    private final Ipv4Addresses members;

    private record Target(Ipv6Prefix address, int port) {}

    public Paths(NodeNetwork network) {
        this.network = network;
        this.subnet = Subnet.parse(network.subnet());
        this.own = Ipv6Prefix.parse(network.address());
        this.mail = Boolean.TRUE.equals(network.settings().mail());
        for (Environment env : network.environments()) {
            for (Member member : env.members()) {
                envOf.put(Ipv6Prefix.parse(member.address()), env);
            }
        }
        for (RoutedPort port : network.routedPorts()) {
            Target target = new Target(Ipv6Prefix.parse(port.address()), port.port());
            if (!port.udp()) {
                routed.add(target);
            }
            if (port.proxied()) {
                proxied.add(target);
            }
        }
        this.opened = network.settings().allowedPrivateRanges().stream()
                .map(Translation::prefix)
                .toList();
        this.members = Ipv4Addresses.of(network);
        this.allowances = Set.copyOf(network.allowances());
        network.underlay().forEach(address -> underlay.add(Translation.prefix(address)));
    }

    /**
     * Returns the rule that allows or drops a connection.
     *
     * @param from the /128 of an instance or a host
     * @param to a /128; IPv4 is in {@link Translation#PREFIX}
     * @param port the TCP destination port
     */
    public Rule decide(Ipv6Prefix from, Ipv6Prefix to, int port) {
        if (subnet.nodes().contains(from)) {
            return fromHost(from, to, port);
        }
        Optional<Ipv6Prefix> member = Optional.of(to)
                .filter(Translation.PREFIX::contains)
                .flatMap(ipv4 -> members.member(Translation.extract(ipv4)))
                .or(() -> instanceBehind(from, to));
        if (member.isPresent()) {
            return decide(from, member.get(), port);
        }
        if (LINK_LOCAL.contains(to)) {
            return Rule.PRIVATE_ADDRESS;
        }
        if (to.address().equals(subnet.resolver())
                || to.address().equals(subnet.dualStackResolver())
                || to.equals(GATEWAY)) {
            return port == 53 ? Rule.DNS_QUERY : Rule.HOST_ACCESS;
        }
        if (subnet.nodes().contains(to) || subnet.services().contains(to) || underlay.contains(to)) {
            return Rule.HOST_ACCESS;
        }
        if (!subnet.prefix().contains(to)) {
            return outside(envOf.get(from), to, port);
        }
        if (proxied.contains(new Target(to, port))) {
            return Rule.PROXY_PROTOCOL_PORT;
        }
        Environment source = envOf.get(from);
        Environment target = envOf.get(to);
        if (source == null || target == null) {
            return Rule.OTHER_ENVIRONMENT;
        }
        if (source.envId().equals(target.envId())) {
            return source.internal() ? Rule.SAME_ENVIRONMENT : Rule.INTERNAL_DISABLED;
        }
        return allowances.contains(new Allowance(source.envId(), target.envId(), port))
                ? Rule.NETWORK_POLICY
                : Rule.OTHER_ENVIRONMENT;
    }

    /** Returns an instance of the process that an address stands for. The same rules apply to all of them. */
    private Optional<Ipv6Prefix> instanceBehind(Ipv6Prefix from, Ipv6Prefix to) {
        return Optional.ofNullable(envOf.get(from)).stream()
                .flatMap(env -> ProcessAddress.usableBy(network, env.envId()).stream())
                .filter(process -> process.is(to))
                .map(process -> Ipv6Prefix.parse(process.members().getFirst().address()))
                .findFirst();
    }

    private Rule outside(@Nullable Environment env, Ipv6Prefix to, int port) {
        if (env == null || !env.egress()) {
            return Rule.EGRESS_DISABLED;
        }
        if (Translation.PREFIX.contains(to) && !Boolean.TRUE.equals(env.ipv4())) {
            return Rule.IPV4_DISABLED;
        }
        if (PrivateRanges.contain(to) && opened.stream().noneMatch(range -> range.contains(to))) {
            return Rule.PRIVATE_ADDRESS;
        }
        if (port == MAIL && !mail) {
            return Rule.SMTP;
        }
        List<Destination> listed = env.egressTo();
        if (listed == null) {
            return Rule.EGRESS;
        }
        boolean found = listed.stream()
                .anyMatch(each ->
                        each.port() == port && Ipv6Prefix.parse(each.cidr()).contains(to));
        return found ? Rule.EGRESS_LISTED : Rule.EGRESS_UNLISTED;
    }

    private Rule fromHost(Ipv6Prefix from, Ipv6Prefix to, int port) {
        if (from.equals(own) && envOf.containsKey(to)) {
            return Rule.OWN_NODE;
        }
        return routed.contains(new Target(to, port)) ? Rule.ROUTED_PORT : Rule.UNROUTED_PORT;
    }
}
