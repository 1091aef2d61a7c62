package dev.vt.overlay.filter;

import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.ProcessAddress;
import dev.vt.overlay.address.Translation;
import dev.vt.overlay.translate.Aliases.Alias;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the chains that change addresses: masquerading, the addresses of processes, and the rewriting on both sides
 * of the translator (see {@link dev.vt.overlay.translate}). Destinations change before the filter sees a packet, and
 * sources after it.
 */
final class NatRules {
    /** The name of the map that holds {@link Alias}es. */
    static final String ALIASES = "aliases";

    private final FilterInput input;
    private final NftText out;
    private final String fromTap;
    private final String fromTranslator;

    NatRules(FilterInput input, NftText out) {
        this.input = input;
        this.out = out;
        this.fromTap = "iifgroup " + input.scope().group() + " ";
        this.fromTranslator = "iifgroup " + input.scope().translatorGroup() + " ";
    }

    /** Returns an alias as an element of its map. */
    static String element(FilterScope scope, Alias alias) {
        Ipv6Prefix prefix = scope.translatorPrefix();
        return Translation.embed(prefix, alias.guest()).address() + " . "
                + Translation.embed(prefix, alias.address()).address() + " : "
                + alias.host().address();
    }

    void write(List<Alias> aliases) {
        List<String> members = new ArrayList<>();
        input.members().all().forEach((ipv6, ipv4) -> members.add(input.translated(ipv4) + " : " + ipv6.address()));
        out.map("translated", "ipv6_addr : ipv6_addr", members);
        out.map(
                ALIASES,
                "ipv6_addr . ipv6_addr : ipv6_addr",
                aliases.stream()
                        .map(alias -> element(input.scope(), alias))
                        .sorted()
                        .toList());
        String mark = " meta mark set " + input.scope().translatorGroup();
        out.chain(
                "to_translator",
                List.of(
                        "type filter hook prerouting priority mangle; policy accept;",
                        fromTap + "ip daddr @members4" + mark,
                        fromTap + "ip daddr " + ProcessAddress.IPV4_RANGE + mark,
                        fromTap + "ip daddr " + Ipv4Addresses.ALIASES + mark));
        ProcessRules processes = new ProcessRules(input, out);
        processes.write();
        out.chain("destinations", destinations(processes));
        out.chain("outside", sources());
    }

    private List<String> destinations(ProcessRules processes) {
        List<String> rules = new ArrayList<>(List.of(
                "type nat hook prerouting priority dstnat; policy accept;",
                fromTranslator + "dnat ip6 to ip6 daddr map @translated",
                fromTranslator + "dnat ip6 to ip6 saddr . ip6 daddr map @" + ALIASES));
        rules.addAll(processes.entry());
        toNat64(rules, fromTranslator, input.scope().translatorPrefix());
        toNat64(rules, fromTap, Translation.PREFIX);
        return rules;
    }

    private void toNat64(List<String> rules, String from, Ipv6Prefix prefix) {
        if (!prefix.equals(input.nat64())) {
            rules.add(from + "ip6 daddr " + prefix + " dnat ip6 prefix to " + input.nat64());
        }
    }

    /** A unique local prefix is always masqueraded; a global one only if the cluster configuration says so. */
    private List<String> sources() {
        String toTranslator = "oifgroup " + input.scope().translatorGroup() + " ";
        String outside = "ip6 daddr != " + input.subnet().prefix() + " ";
        List<String> rules = new ArrayList<>(List.of(
                "type nat hook postrouting priority srcnat; policy accept;",
                fromTap + toTranslator + "snat ip6 to " + input.translated(Ipv4Addresses.NAT64_SOURCE),
                toTranslator + "accept",
                fromTap + "meta nfproto ipv4 masquerade",
                fromTranslator + "meta nfproto ipv4 masquerade"));
        if (input.subnet().isLocal()
                || Boolean.TRUE.equals(input.network().settings().masquerade())) {
            rules.add(fromTap + outside + "masquerade");
            rules.add(fromTranslator + outside + "masquerade");
        }
        rules.add(fromTranslator + "snat ip6 to ip6 saddr map @translated");
        return rules;
    }
}
