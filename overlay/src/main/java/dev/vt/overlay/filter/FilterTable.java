package dev.vt.overlay.filter;

import static dev.vt.overlay.filter.NftText.drop;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.RoutedPort;
import dev.vt.kernel.SharedVolumes;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.address.Translation;
import dev.vt.overlay.translate.Aliases.Alias;
import dev.vt.overlay.translate.Uplink;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Generates the nftables table {@code inet vt_…} from a node's plan. Equal plans give equal text. Loading it replaces
 * the table in one transaction, so a crash leaves either the old or the new table.
 */
public final class FilterTable {
    /** The UDP port of VXLAN traffic between nodes, which is accepted only from the mesh. */
    public static final int SEGMENTS_PORT = 7413;

    private final FilterInput input;
    private final FilterScope scope;
    private final NodeNetwork network;
    private final Subnet subnet;
    private final NftText out = new NftText();

    private FilterTable(FilterInput input) {
        this.input = input;
        this.scope = input.scope();
        this.network = input.network();
        this.subnet = input.subnet();
    }

    /**
     * @param servers the addresses at which this node reaches its servers; instances must never reach them
     * @param revision the id of the last event that the plan reflects; stored as the table's comment
     */
    public static String text(
            FilterScope scope,
            NodeNetwork network,
            Collection<String> servers,
            Uplink uplink,
            List<Alias> aliases,
            long revision) {
        String body = new FilterTable(new FilterInput(scope, network, uplink)).build(servers, aliases);
        return removal(scope) + "table inet " + scope.table() + " {\n\tcomment \"revision " + revision + "\"\n" + body
                + "}\n";
    }

    /** Returns a script that deletes the table if it exists. */
    public static String removal(FilterScope scope) {
        return "add table inet " + scope.table() + "\ndelete table inet " + scope.table() + "\n";
    }

    private String build(Collection<String> servers, List<Alias> aliases) {
        Arrays.stream(Rule.values())
                .filter(Predicate.not(Rule::allows))
                .forEach(rule -> out.block("counter " + rule.code(), List.of()));
        out.set("routed", "ipv6_addr . inet_service", ports(port -> !port.udp()));
        out.set("routed_udp", "ipv6_addr . inet_service", ports(RoutedPort::udp));
        out.set("proxied", "ipv6_addr . inet_service", ports(RoutedPort::proxied));
        underlay(servers);
        out.set("members4", "ipv4_addr", input.members().all().values());
        for (Environment env : network.environments()) {
            out.set("members_" + env.envId(), "ipv6_addr", input.ipv6Sources(env));
        }
        for (Environment env : network.environments()) {
            out.chain("to_" + env.envId(), envRules(env, "saddr", true));
            out.chain("from_" + env.envId(), envRules(env, "daddr", false));
        }
        verdicts("to", input::ipv6);
        verdicts("from", input::ipv6Sources);
        out.chain(
                "from_host",
                List.of(
                        "ip6 daddr . tcp dport @routed accept",
                        "ip6 daddr . udp dport @routed_udp accept",
                        drop(Rule.UNROUTED_PORT)));
        limits();
        new EgressRules(input, out).write();
        out.chain("forward_ipv4", forwardIpv4());
        out.chain("forward", forward());
        out.chain("instance_input", instanceInput());
        out.chain("input", input());
        out.chain("segment_size", segmentSize());
        new NatRules(input, out).write(aliases);
        return out.toString();
    }

    private void underlay(Collection<String> servers) {
        List<Ipv6Prefix> hosts = Stream.concat(network.underlay().stream(), servers.stream())
                .map(Translation::prefix)
                .distinct()
                .sorted()
                .toList();
        out.prefixes(
                "underlay",
                "ipv6_addr",
                hosts.stream()
                        .flatMap(host -> Stream.concat(FilterInput.ipv6Part(host), input.nat64Part(host)))
                        .toList());
        out.prefixes(
                "underlay4",
                "ipv4_addr",
                hosts.stream().flatMap(FilterInput::ipv4Part).toList());
    }

    /**
     * Returns the isolation and network policy rules for one end of a connection. {@code peer} selects the other end's
     * address.
     */
    private List<String> envRules(Environment env, String peer, boolean inbound) {
        List<String> rules = new ArrayList<>();
        String members = "ip6 " + peer + " @members_" + env.envId();
        // Shared volumes work even where instances may not reach each other. Their server checks each client.
        env.members().stream()
                .filter(member -> !env.internal() && member.process().equals(SharedVolumes.SERVER))
                .forEach(server -> rules.add(members + " ip6 daddr "
                        + Ipv6Prefix.parse(server.address()).address() + " tcp dport 2049-2050 accept"));
        rules.add(members + " " + (env.internal() ? "accept" : drop(Rule.INTERNAL_DISABLED)));
        for (Allowance allowance : network.allowances()) {
            String here = inbound ? allowance.toEnvId() : allowance.fromEnvId();
            String there = inbound ? allowance.fromEnvId() : allowance.toEnvId();
            if (here.equals(env.envId())) {
                rules.add("ip6 " + peer + " @members_" + there + " tcp dport " + allowance.port() + " accept");
            }
        }
        rules.add(drop(Rule.OTHER_ENVIRONMENT));
        return rules;
    }

    /** Adds the limits on flows. They are counted by tap, so that both families share them. */
    private void limits() {
        out.block("set flows", List.of("type iface_index", "size 65535", "flags dynamic"));
        out.block("set starts", List.of("type iface_index", "size 65535", "flags dynamic,timeout", "timeout 10s"));
        int rate = network.settings().newFlowsPerSecond();
        out.chain(
                "limits",
                List.of(
                        "update @starts { iif limit rate over " + rate + "/second burst " + rate + " packets } "
                                + drop(Rule.FLOW_RATE_LIMIT),
                        "add @flows { iif ct count over " + network.settings().flowsPerInstance() + " } "
                                + drop(Rule.FLOW_LIMIT)));
    }

    /**
     * Returns the forward chain. Connection tracking accepts only replies. Packets from the initiator are checked every
     * time, so removing a rule ends existing connections. Traffic from hosts is exempt, because an edge closes its own
     * connections when their route is deleted.
     */
    private List<String> forward() {
        String tap = "iifgroup " + scope.group();
        String notTranslator = "iifgroup != " + scope.translatorGroup();
        String toTranslator = "oifgroup " + scope.translatorGroup();
        // Packets from the translator are IPv4 packets of this node's guests.
        String guest = "iifgroup { " + scope.group() + ", " + scope.translatorGroup() + " }";
        return List.of(
                "type filter hook forward priority filter; policy accept;",
                "icmpv6 type packet-too-big accept",
                "ct state related accept",
                "ct direction reply ct state established accept",
                "iifgroup " + scope.meshGroup() + " oifgroup " + scope.meshGroup() + " accept",
                "iifgroup != " + scope.group() + " " + toTranslator + " " + drop(Rule.IPV4_DISABLED),
                tap + " ct state new jump limits",
                "meta nfproto ipv4 goto forward_ipv4",
                toTranslator + " ip6 daddr != " + input.nat64() + " " + drop(Rule.IPV4_DISABLED),
                notTranslator + " ip6 saddr " + scope.translatorPrefix() + " " + drop(Rule.OTHER_ENVIRONMENT),
                "ip6 saddr " + subnet.nodes() + " ct state established accept",
                "ip6 saddr " + subnet.nodes() + " ip6 daddr " + subnet.prefix() + " goto from_host",
                "ip6 daddr . tcp dport @proxied " + drop(Rule.PROXY_PROTOCOL_PORT),
                guest + " ip6 daddr { " + subnet.nodes() + ", " + subnet.services() + " } " + drop(Rule.HOST_ACCESS),
                guest + " ip6 daddr @underlay " + drop(Rule.HOST_ACCESS),
                guest + " ip6 daddr != " + subnet.prefix() + " goto egress",
                guest + " ip6 saddr vmap @from",
                "oifgroup " + scope.group() + " ip6 daddr vmap @to",
                "ip6 saddr " + subnet.prefix() + " " + drop(Rule.OTHER_ENVIRONMENT),
                "ip6 daddr " + subnet.prefix() + " " + drop(Rule.OTHER_ENVIRONMENT));
    }

    /** Returns the rules for IPv4. No connection is ever opened to a guest by IPv4, not even by another guest. */
    private List<String> forwardIpv4() {
        String tap = "iifgroup " + scope.group() + " ";
        String translator = "iifgroup " + scope.translatorGroup() + " ";
        return List.of(
                "oifgroup " + scope.group() + " " + drop(Rule.OTHER_ENVIRONMENT),
                // These two are filtered as IPv6, after and before their translation.
                tap + "oifgroup " + scope.translatorGroup() + " accept",
                translator + "ip saddr " + Ipv4Addresses.NAT64_SOURCE + " accept",
                translator + drop(Rule.IPV4_DISABLED),
                tap + "ip daddr @members4 " + drop(Rule.OTHER_ENVIRONMENT),
                tap + "ip daddr @underlay4 " + drop(Rule.HOST_ACCESS),
                tap + "goto egress");
    }

    /** Allows instances only neighbour discovery and DNS queries to this host. */
    private List<String> instanceInput() {
        String dns = " meta l4proto { tcp, udp } th dport 53 accept";
        return List.of(
                "icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept",
                "ip6 daddr { " + subnet.resolver() + ", " + subnet.dualStackResolver() + " }" + dns,
                "ip daddr " + Ipv4Addresses.GATEWAY + dns,
                "ip6 daddr fe80::/10 " + drop(Rule.PRIVATE_ADDRESS),
                drop(Rule.HOST_ACCESS));
    }

    private List<String> input() {
        return List.of(
                "type filter hook input priority filter; policy accept;",
                "icmpv6 type packet-too-big accept",
                // Checked before connection tracking, because a packet could have a spoofed node address.
                "iifgroup != " + scope.meshGroup() + " udp dport " + SEGMENTS_PORT + " "
                        + drop(Rule.VXLAN_OUTSIDE_MESH),
                "ct state established,related accept",
                "iifgroup " + scope.group() + " goto instance_input",
                "iifgroup " + scope.translatorGroup() + " " + drop(Rule.HOST_ACCESS),
                // Otherwise the node would be an open resolver for its LAN.
                "ip daddr " + Ipv4Addresses.GATEWAY + " iifname != \"lo\" " + drop(Rule.HOST_ACCESS),
                "ip6 saddr " + subnet.prefix() + " ip6 saddr != " + subnet.nodes() + " iifname != \"lo\" "
                        + drop(Rule.HOST_ACCESS));
    }

    /** Clamps the TCP maximum segment size to the route's MTU. */
    private List<String> segmentSize() {
        String clamp = " tcp flags syn / syn,rst tcp option maxseg size set rt mtu";
        String own = "{ " + scope.group() + ", " + scope.translatorGroup() + " }";
        return List.of(
                "type filter hook forward priority mangle; policy accept;",
                "iifgroup " + own + clamp,
                "oifgroup " + own + clamp);
    }

    private List<String> ports(Predicate<RoutedPort> which) {
        return network.routedPorts().stream()
                .filter(which)
                .map(port -> port.address() + " . " + port.port())
                .distinct()
                .toList();
    }

    /** Adds a verdict map from the addresses of each environment to its chain of the same name. */
    private void verdicts(String name, Function<Environment, List<String>> addresses) {
        out.map(
                name,
                "ipv6_addr : verdict",
                network.environments().stream()
                        .flatMap(env -> addresses.apply(env).stream()
                                .map(address -> address + " : goto " + name + "_" + env.envId()))
                        .toList());
    }
}
