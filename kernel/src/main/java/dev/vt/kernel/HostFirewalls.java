package dev.vt.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Finds the nftables firewalls of a host that drop instance traffic and that the agent does not change. The agent and
 * {@code vt doctor} report the same findings.
 */
public final class HostFirewalls {
    /** The interface groups of the taps, mesh device and translator device of any node: 0x76740000 to 0x7676ffff. */
    private static final String GROUPS = "1987313664-1987510271";

    private static final Pattern DROPS_THE_REST = Pattern.compile(
            "policy drop;|^\\s*((counter|log|prefix|level \\w+|\"[^\"]*\") )*(drop|reject)\\b", Pattern.MULTILINE);

    private HostFirewalls() {}

    /** @param fix what the operator should do */
    public record Conflict(String cause, String fix) {}

    /** @param hook empty for a chain that is only reached from other chains */
    public record Chain(String family, String table, String name, String hook) {
        /** Returns whether iptables manages this chain. The agent adds its own rules to those. */
        public boolean isIptables() {
            return !family.equals("inet")
                    && table.equals("filter")
                    && Set.of("INPUT", "FORWARD", "OUTPUT").contains(name);
        }

        /** Instances need IPv4 input only for their second resolver. */
        private boolean seesInstances() {
            return switch (family) {
                case "inet", "ip6" -> hook.equals("forward") || hook.equals("input");
                case "ip" -> hook.equals("forward");
                default -> false;
            };
        }

        private String path() {
            return family + " " + table + " " + name;
        }
    }

    /** Parses the output of {@code nft -j list chains}. */
    public static List<Chain> chains(String json) {
        return Json.parse(json)
                .path("nftables")
                .valueStream()
                .filter(entry -> entry.has("chain"))
                .map(entry -> entry.path("chain"))
                .map(chain -> new Chain(
                        chain.path("family").asText(),
                        chain.path("table").asText(),
                        chain.path("name").asText(),
                        chain.path("hook").asText()))
                .toList();
    }

    /** @param run runs a command line and returns its output */
    public static List<Conflict> conflicts(Function<List<String>, String> run) {
        List<Conflict> conflicts = new ArrayList<>();
        for (Chain chain : chains(run.apply(List.of("nft", "-j", "list", "chains")))) {
            if (!chain.seesInstances() || chain.isIptables() || chain.table().startsWith("vt_")) {
                continue;
            }
            String rules =
                    run.apply(List.of("nft", "-s", "list", "chain", chain.family(), chain.table(), chain.name()));
            if (DROPS_THE_REST.matcher(rules).find() && !rules.contains("iifgroup " + GROUPS)) {
                conflicts.add(conflict(chain));
            }
        }
        return conflicts.stream().distinct().toList();
    }

    private static Conflict conflict(Chain chain) {
        if (chain.table().equals("firewalld")) {
            return new Conflict(
                    "firewalld rejects the traffic of instances",
                    "replace firewalld with ufw or nftables; vt does not support it");
        }
        String insert = "nft insert rule " + chain.path();
        String fix = insert + " iifgroup " + GROUPS + " accept";
        if (chain.hook().equals("forward")) {
            fix += " && " + insert + " oifgroup " + GROUPS + " ct state established,related accept";
        }
        return new Conflict(
                "the nftables chain " + chain.path() + " drops by default and has no rule for vt's interfaces",
                fix + "  # also add to /etc/nftables.conf");
    }
}
