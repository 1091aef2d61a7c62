package dev.vt.overlay.filter;

import static dev.vt.overlay.filter.NftText.drop;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Destination;
import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.PrivateRanges;
import dev.vt.overlay.address.Translation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Generates the chain {@code egress}, which decides on packets of both families that leave the cluster, and the
 * counters of that traffic. The name of each IPv4 set is that of its IPv6 set and a 4.
 */
final class EgressRules {
    private final FilterInput input;
    private final NodeNetwork network;
    private final NftText out;

    EgressRules(FilterInput input, NftText out) {
        this.input = input;
        this.network = input.network();
        this.out = out;
    }

    void write() {
        sources("egress_allowed", Environment::egress);
        sources("ipv4_allowed", env -> Boolean.TRUE.equals(env.ipv4()));
        List<Ipv6Prefix> opened = network.settings().allowedPrivateRanges().stream()
                .map(Translation::prefix)
                .toList();
        out.prefixes(
                "opened",
                "ipv6_addr",
                opened.stream().flatMap(FilterInput::ipv6Part).toList());
        out.prefixes(
                "opened64",
                "ipv6_addr",
                opened.stream().flatMap(input::nat64Part).toList());
        out.prefixes(
                "opened4",
                "ipv4_addr",
                opened.stream().flatMap(FilterInput::ipv4Part).toList());
        lists();
        out.chain("egress", egress());
        metered();
    }

    private List<String> egress() {
        String closed = PrivateRanges.IPV4.stream()
                .map(range -> Translation.embed(input.nat64(), range).toString())
                .collect(Collectors.joining(", "));
        List<String> rules = new ArrayList<>(List.of(
                "ip6 saddr != @egress_allowed " + drop(Rule.EGRESS_DISABLED),
                "ip saddr != @egress_allowed4 " + drop(Rule.EGRESS_DISABLED),
                "ip6 daddr " + input.nat64() + " ip6 saddr != @ipv4_allowed " + drop(Rule.IPV4_DISABLED),
                "ip saddr != @ipv4_allowed4 " + drop(Rule.IPV4_DISABLED),
                "ip6 daddr { " + closed + " } ip6 daddr != @opened64 " + drop(Rule.PRIVATE_ADDRESS),
                toIpv6(PrivateRanges.IPV6.toString()) + " ip6 daddr != @opened " + drop(Rule.PRIVATE_ADDRESS),
                "ip daddr { " + String.join(", ", PrivateRanges.IPV4) + " } ip daddr != @opened4 "
                        + drop(Rule.PRIVATE_ADDRESS)));
        if (!Boolean.TRUE.equals(network.settings().mail())) {
            rules.add("tcp dport 25 " + drop(Rule.SMTP));
        }
        rules.addAll(List.of("ip6 saddr vmap @egress_lists", "ip saddr vmap @egress_lists4", "accept"));
        return rules;
    }

    /** Matches an IPv6 prefix without the IPv4 hosts that the NAT64 prefix may place inside it. */
    private String toIpv6(String prefix) {
        return "ip6 daddr " + prefix + " ip6 daddr != " + input.nat64();
    }

    /** Adds a chain for each environment that has an allowlist. */
    private void lists() {
        Predicate<Environment> listing = env -> env.egress() && env.egressTo() != null;
        for (Environment env : network.environments().stream().filter(listing).toList()) {
            List<String> rules = new ArrayList<>();
            for (Destination to : Objects.requireNonNull(env.egressTo())) {
                Ipv6Prefix prefix = Ipv6Prefix.parse(to.cidr());
                String accept = " meta l4proto { tcp, udp } th dport " + to.port() + " accept";
                FilterInput.ipv6Part(prefix).forEach(each -> rules.add(toIpv6(each) + accept));
                input.nat64Part(prefix).forEach(each -> rules.add("ip6 daddr " + each + accept));
                FilterInput.ipv4Part(prefix).forEach(each -> rules.add("ip daddr " + each + accept));
            }
            // Clients try IPv4 first. A reset lets them continue immediately with a listed IPv6 address of the name.
            rules.add("meta nfproto ipv4 meta l4proto tcp counter name " + Rule.EGRESS_UNLISTED.code()
                    + " reject with tcp reset");
            rules.add(drop(Rule.EGRESS_UNLISTED));
            out.chain("egress_" + env.envId(), rules);
        }
        Function<Environment, String> chain = env -> " : goto egress_" + env.envId();
        out.map("egress_lists", "ipv6_addr : verdict", elements(listing, input::ipv6Sources, chain));
        out.map("egress_lists4", "ipv4_addr : verdict", elements(listing, input::ipv4, chain));
    }

    /** Adds the counters of each environment's external traffic, measured at its taps. */
    private void metered() {
        for (String what : TrafficCounters.ALL) {
            network.environments().forEach(env -> out.block("counter " + what + env.envId(), List.of()));
            Function<Environment, String> counter = env -> " : \"" + what + env.envId() + "\"";
            out.map(what + "by", "ipv6_addr : counter", elements(_ -> true, input::ipv6, counter));
            out.map(what + "by4", "ipv4_addr : counter", elements(_ -> true, input::ipv4, counter));
        }
        // Runs after the filter chain, so dropped packets are not counted.
        List<String> rules = new ArrayList<>(List.of("type filter hook forward priority filter + 10; policy accept;"));
        rules.addAll(meters("ip6", input.subnet().prefix().toString(), "by"));
        rules.addAll(meters("ip", "@members4", "by4"));
        out.chain("metered", rules);
    }

    private List<String> meters(String family, String inside, String maps) {
        String sent = "iifgroup " + input.scope().group() + " " + family + " daddr != " + inside + " ";
        String bySource = "counter name " + family + " saddr map @";
        return List.of(
                sent + "ct state new " + bySource + TrafficCounters.FLOWS + maps,
                sent + bySource + TrafficCounters.SENT + maps,
                "oifgroup " + input.scope().group() + " " + family + " saddr != " + inside + " counter name " + family
                        + " daddr map @" + TrafficCounters.RECEIVED + maps);
    }

    private void sources(String name, Predicate<Environment> which) {
        out.set(name, "ipv6_addr", elements(which, input::ipv6Sources, _ -> ""));
        out.set(name + "4", "ipv4_addr", elements(which, input::ipv4, _ -> ""));
    }

    private List<String> elements(
            Predicate<Environment> which,
            Function<Environment, List<String>> addresses,
            Function<Environment, String> value) {
        return network.environments().stream()
                .filter(which)
                .flatMap(env -> addresses.apply(env).stream().map(address -> address + value.apply(env)))
                .toList();
    }
}
