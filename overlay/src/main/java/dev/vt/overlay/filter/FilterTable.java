package dev.vt.overlay.filter;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.api.node.NodeNetwork.Destination;
import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.RoutedPort;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.address.Translation;
import dev.vt.overlay.translate.Translator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the nftables table {@code inet vt_…} from a node's plan. Equal plans give equal text. Loading it replaces
 * the table in one transaction, so a crash leaves either the old or the new table.
 */
public final class FilterTable {
    /** The UDP port of VXLAN traffic between nodes, which is accepted only from the mesh. */
    public static final int SEGMENTS_PORT = 7413;

    private final FilterScope scope;
    private final NodeNetwork network;
    private final Collection<String> servers;
    private final Subnet subnet;
    private final StringBuilder out = new StringBuilder();

    private FilterTable(FilterScope scope, NodeNetwork network, Collection<String> servers) {
        this.scope = scope;
        this.network = network;
        this.servers = servers;
        this.subnet = Subnet.parse(network.subnet());
    }

    /**
     * @param servers the addresses at which this node reaches its servers; instances must never reach them
     * @param revision the id of the last event that the plan reflects; stored as the table's comment
     */
    public static String text(FilterScope scope, NodeNetwork network, Collection<String> servers, long revision) {
        return new FilterTable(scope, network, servers).build(revision);
    }

    /** Returns a script that deletes the table if it exists. */
    public static String removal(FilterScope scope) {
        return "add table inet " + scope.table() + "\ndelete table inet " + scope.table() + "\n";
    }

    private String build(long revision) {
        out.append(removal(scope));
        out.append("table inet ")
                .append(scope.table())
                .append(" {\n\tcomment \"revision ")
                .append(revision)
                .append("\"\n");
        Arrays.stream(Rule.values())
                .filter(Predicate.not(Rule::allows))
                .forEach(rule -> block("counter " + rule.code(), List.of()));
        set("routed", "ipv6_addr . inet_service", ports(port -> true));
        set("proxied", "ipv6_addr . inet_service", ports(RoutedPort::proxied));
        set(
                "underlay",
                "ipv6_addr",
                Stream.concat(network.underlay().stream(), servers.stream())
                        .map(address -> Translation.prefix(address).address())
                        .distinct()
                        .sorted()
                        .toList());
        set(
                "egress_allowed",
                "ipv6_addr",
                network.environments().stream()
                        .filter(Environment::egress)
                        .flatMap(env -> addresses(env).stream())
                        .toList());
        block("set flows", List.of("type ipv6_addr", "size 65535", "flags dynamic"));
        block("set starts", List.of("type ipv6_addr", "size 65535", "flags dynamic,timeout", "timeout 10s"));
        for (Environment env : network.environments()) {
            set("members_" + env.envId(), "ipv6_addr", addresses(env));
        }
        for (Environment env : network.environments()) {
            block("chain to_" + env.envId(), envRules(env, "saddr", true));
            block("chain from_" + env.envId(), envRules(env, "daddr", false));
        }
        verdicts("to", "to", network.environments());
        verdicts("from", "from", network.environments());
        block("chain from_host", List.of("ip6 daddr . tcp dport @routed accept", drop(Rule.UNROUTED_PORT)));
        egress();
        metered();
        block("chain forward", forward());
        block("chain instance_input", instanceInput());
        block("chain input", input());
        block("chain segment_size", segmentSize());
        block("chain outside", outside());
        return out.append("}\n").toString();
    }

    /**
     * Returns the isolation and network policy rules for one end of a connection. {@code peer} selects the other end's
     * address.
     */
    private List<String> envRules(Environment env, String peer, boolean inbound) {
        List<String> rules = new ArrayList<>();
        String members = "ip6 " + peer + " @members_" + env.envId();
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

    /** Adds the egress rules. An environment with an egress allowlist gets its own chain. */
    private void egress() {
        List<Environment> listing = network.environments().stream()
                .filter(env -> env.egress() && env.egressTo() != null)
                .toList();
        for (Environment env : listing) {
            List<String> rules = new ArrayList<>();
            for (Destination to : Objects.requireNonNull(env.egressTo())) {
                rules.add("ip6 daddr " + to.cidr() + " meta l4proto { tcp, udp } th dport " + to.port() + " accept");
            }
            rules.add(drop(Rule.EGRESS_UNLISTED));
            block("chain egress_" + env.envId(), rules);
        }
        verdicts("egress_lists", "egress", listing);
        set(
                "translated",
                "ipv6_addr",
                network.environments().stream()
                        .filter(env -> Boolean.TRUE.equals(env.ipv4()))
                        .flatMap(env -> addresses(env).stream())
                        .toList());
        String closed = Translation.CLOSED.stream().map(Ipv6Prefix::toString).collect(Collectors.joining(", "));
        List<String> rules = new ArrayList<>(List.of(
                "ip6 saddr != @egress_allowed " + drop(Rule.EGRESS_DISABLED),
                "ip6 daddr " + Translation.PREFIX + " ip6 saddr != @translated " + drop(Rule.IPV4_DISABLED),
                "ip6 daddr { " + closed + " } " + drop(Rule.PRIVATE_ADDRESS)));
        if (!Boolean.TRUE.equals(network.settings().mail())) {
            rules.add("tcp dport 25 " + drop(Rule.SMTP));
        }
        rules.add("ip6 saddr vmap @egress_lists");
        rules.add("accept");
        block("chain egress", rules);
    }

    /** Adds the counters of each environment's external traffic, measured on the instances' side of any translation. */
    private void metered() {
        for (String what : TrafficCounters.ALL) {
            network.environments().forEach(env -> block("counter " + what + env.envId(), List.of()));
            collection(
                    "map " + what + "by",
                    "ipv6_addr : counter",
                    network.environments().stream()
                            .flatMap(env -> addresses(env).stream()
                                    .map(address -> address + " : \"" + what + env.envId() + "\""))
                            .toList());
        }
        String out = "iifgroup " + scope.group() + " ip6 daddr != " + subnet.prefix() + " ";
        block(
                "chain metered",
                List.of(
                        // Runs after the filter chain, so dropped packets are not counted.
                        "type filter hook forward priority filter + 10; policy accept;",
                        out + "ct state new counter name ip6 saddr map @" + TrafficCounters.FLOWS + "by",
                        out + "counter name ip6 saddr map @" + TrafficCounters.SENT + "by",
                        "oifgroup " + scope.group() + " ip6 saddr != " + subnet.prefix()
                                + " counter name ip6 daddr map @" + TrafficCounters.RECEIVED + "by"));
    }

    /**
     * Returns the forward chain. Connection tracking accepts only replies. Packets from the initiator are checked every
     * time, so removing a rule ends existing connections. Traffic from hosts is exempt, because an edge closes its own
     * connections when their route is deleted.
     */
    private List<String> forward() {
        String tap = "iifgroup " + scope.group();
        return List.of(
                "type filter hook forward priority filter; policy accept;",
                "icmpv6 type packet-too-big accept",
                "ct state related accept",
                "ct direction reply ct state established accept",
                "iifgroup " + scope.meshGroup() + " oifgroup " + scope.meshGroup() + " accept",
                // Outbound IPv4 was already filtered as IPv6. No inbound connection may pass the translator.
                "iifgroup " + scope.translatorGroup() + " meta nfproto ipv4 accept",
                "oifgroup " + scope.translatorGroup() + " meta nfproto ipv4 " + drop(Rule.IPV4_DISABLED),
                "ip6 saddr " + subnet.nodes() + " ct state established accept",
                "ip6 saddr " + subnet.nodes() + " ip6 daddr " + subnet.prefix() + " goto from_host",
                "ip6 daddr . tcp dport @proxied " + drop(Rule.PROXY_PROTOCOL_PORT),
                tap + " ct state new update @starts { ip6 saddr limit rate over "
                        + network.settings().newFlowsPerSecond() + "/second burst "
                        + network.settings().newFlowsPerSecond() + " packets } " + drop(Rule.FLOW_RATE_LIMIT),
                tap + " ct state new add @flows { ip6 saddr ct count over "
                        + network.settings().flowsPerInstance() + " } " + drop(Rule.FLOW_LIMIT),
                tap + " ip6 daddr { " + subnet.nodes() + ", " + subnet.services() + " } " + drop(Rule.HOST_ACCESS),
                tap + " ip6 daddr @underlay " + drop(Rule.HOST_ACCESS),
                tap + " ip6 daddr != " + subnet.prefix() + " goto egress",
                tap + " ip6 saddr vmap @from",
                "oifgroup " + scope.group() + " ip6 daddr vmap @to",
                "ip6 saddr " + subnet.prefix() + " " + drop(Rule.OTHER_ENVIRONMENT),
                "ip6 daddr " + subnet.prefix() + " " + drop(Rule.OTHER_ENVIRONMENT));
    }

    /** Allows instances only neighbour discovery and DNS queries to this host. */
    private List<String> instanceInput() {
        String resolver = "ip6 daddr " + subnet.resolver() + " ";
        return List.of(
                "icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept",
                resolver + "udp dport 53 accept",
                resolver + "tcp dport 53 accept",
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
                "ip6 saddr " + subnet.prefix() + " ip6 saddr != " + subnet.nodes() + " iifname != \"lo\" "
                        + drop(Rule.HOST_ACCESS));
    }

    /** Clamps the TCP maximum segment size to the route's MTU. */
    private List<String> segmentSize() {
        String clamp = " tcp flags syn / syn,rst tcp option maxseg size set rt mtu";
        return List.of(
                "type filter hook forward priority mangle; policy accept;",
                "ip6 saddr " + subnet.prefix() + clamp,
                "ip6 daddr " + subnet.prefix() + clamp);
    }

    /**
     * Returns the NAT chain. A unique local prefix is always masqueraded; a global one only if the cluster
     * configuration says so.
     */
    private List<String> outside() {
        List<String> rules = new ArrayList<>(List.of(
                "type nat hook postrouting priority srcnat; policy accept;",
                "oifgroup " + scope.translatorGroup() + " accept",
                "iifgroup " + scope.translatorGroup() + " ip saddr " + Translator.POOL + " masquerade"));
        if (subnet.isLocal() || Boolean.TRUE.equals(network.settings().masquerade())) {
            rules.add("ip6 saddr " + network.block() + " ip6 daddr != " + subnet.prefix() + " oifgroup != "
                    + scope.group() + " masquerade");
        }
        return rules;
    }

    private List<String> ports(Predicate<RoutedPort> which) {
        return network.routedPorts().stream()
                .filter(which)
                .map(port -> port.address() + " . " + port.port())
                .distinct()
                .toList();
    }

    private static List<String> addresses(Environment env) {
        return env.members().stream().map(NodeNetwork.Member::address).toList();
    }

    /** Adds a verdict map from each member's address to its environment's chain. */
    private void verdicts(String map, String chains, List<Environment> environments) {
        List<String> elements = environments.stream()
                .flatMap(env -> env.members().stream()
                        .map(member -> member.address() + " : goto " + chains + "_" + env.envId()))
                .toList();
        collection("map " + map, "ipv6_addr : verdict", elements);
    }

    private void set(String name, String type, Collection<String> elements) {
        collection("set " + name, type, elements);
    }

    private void collection(String title, String type, Collection<String> elements) {
        List<String> lines = new ArrayList<>(List.of("type " + type));
        if (!elements.isEmpty()) {
            lines.add("elements = { " + String.join(", ", elements) + " }");
        }
        block(title, lines);
    }

    private void block(String title, List<String> lines) {
        out.append('\t').append(title).append(" {\n");
        lines.forEach(line -> out.append("\t\t").append(line).append('\n'));
        out.append("\t}\n");
    }

    private static String drop(Rule rule) {
        return "counter name " + rule.code() + " drop";
    }
}
