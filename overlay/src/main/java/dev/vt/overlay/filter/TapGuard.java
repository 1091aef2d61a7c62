package dev.vt.overlay.filter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Installs anti-spoofing rules at the ingress of each tap, so that an instance can send only frames with its own MAC
 * and IP addresses. The rules run before the host's network stack sees a frame. Each tap has a chain of the same name
 * in the node's netdev table. Some kernels retain the chain of a deleted device, so it is deleted explicitly after the
 * tap. Thread-safe, but {@link #repair} must not overlap other calls.
 */
public final class TapGuard {
    private static final String SPOOFED = "counter name spoofed drop";
    private static final String FORWARD = "fwd to ";

    private final NetworkNamespace namespace;
    private final String table;
    private final Map<String, Chain> chains;
    private final boolean loads;

    /** The rules of a device, and how nft lists them; the listing is empty until the first {@link #repair}. */
    private record Chain(List<String> rules, List<String> listing) {
        Stream<String> forwardTargets() {
            return rules.stream()
                    .filter(rule -> rule.startsWith(FORWARD))
                    .map(rule -> rule.substring(FORWARD.length()).replace("\"", ""));
        }
    }

    public TapGuard(NetworkNamespace namespace, FilterScope scope) {
        this(namespace, "netdev " + scope.table(), new ConcurrentHashMap<>(), true);
    }

    private TapGuard(NetworkNamespace namespace, String table, Map<String, Chain> chains, boolean loads) {
        this.namespace = namespace;
        this.table = table;
        this.chains = chains;
        this.loads = loads;
    }

    /** Returns a view for devices that are already in use. It only records their rules, which the next {@link #repair} enforces. */
    public TapGuard adopting() {
        return new TapGuard(namespace, table, chains, false);
    }

    /** @param mac six bytes in hex, separated by colons */
    private static List<String> routedRules(String mac, Ipv6Prefix address) {
        List<String> rules = link(mac, Ipv4Addresses.ofGuest(address).orElse(null));
        rules.addAll(List.of(
                "meta protocol != ip6 " + SPOOFED,
                "icmpv6 type { nd-router-advert, nd-redirect } " + SPOOFED,
                "udp dport { 546, 547 } " + SPOOFED,
                "ip6 saddr { " + address.address() + ", " + linkLocal(mac) + " } accept",
                "ip6 saddr :: icmpv6 type nd-neighbor-solicit accept",
                SPOOFED));
        return rules;
    }

    /** Returns the rules for the frame itself and for IPv4. */
    private static List<String> link(String mac, @Nullable String ipv4) {
        List<String> rules = new ArrayList<>(
                List.of("ether saddr != " + mac + " " + SPOOFED, "ether type { vlan, 0x88a8 } " + SPOOFED));
        if (ipv4 != null) {
            rules.add("meta protocol arp arp saddr ether " + mac + " arp saddr ip " + ipv4 + " accept");
            rules.add("meta protocol ip udp dport { 67, 68 } " + SPOOFED);
            rules.add("ip saddr " + ipv4 + " accept");
        }
        return rules;
    }

    /**
     * Like {@link #routedRules}, for a port of a VM network. Its members learn addresses from each
     * other, so ARP and neighbour advertisements for foreign addresses are dropped too.
     *
     * @param ipv4 null if the port has no IPv4 address
     */
    private static List<String> segmentRules(String mac, Ipv6Prefix ipv6, @Nullable String ipv4) {
        List<String> rules = link(mac, ipv4);
        String linkLocal = linkLocal(mac);
        rules.addAll(List.of(
                "meta protocol != ip6 " + SPOOFED,
                "icmpv6 type { nd-router-advert, nd-redirect } " + SPOOFED,
                // The target address follows the advertisement's eight-byte header.
                "icmpv6 type nd-neighbor-advert @th,64,128 != { " + ipv6.hex() + ", "
                        + Ipv6Prefix.parse(linkLocal).hex() + " } " + SPOOFED,
                "udp dport { 546, 547 } " + SPOOFED,
                "ip6 saddr { " + ipv6.address() + ", " + linkLocal + " } accept",
                "ip6 saddr :: icmpv6 type nd-neighbor-solicit accept",
                SPOOFED));
        return rules;
    }

    private void install(String device, List<String> rules) {
        if (loads) {
            namespace.run(List.of("nft", "-f", "-"), recreation(device, rules));
            chains.put(device, new Chain(rules, List.of()));
        } else {
            chains.putIfAbsent(device, new Chain(rules, List.of()));
        }
    }

    /**
     * Restores the chains that another program has deleted or changed. A chain that was not listed before is rewritten first, since
     * there is nothing to compare it with. That keeps the listing out of a guest's start, and updates the rules of an earlier release.
     *
     * @param exists whether a device still exists
     * @return the devices whose chain was damaged
     * @throws CommandException if the rules could not be listed or loaded
     */
    public List<String> repair(Predicate<String> exists) {
        Map<String, Chain> stale = new TreeMap<>(chains);
        // One missing device would fail the transaction for all chains.
        stale.keySet().removeIf(exists.negate());
        stale.values().removeIf(chain -> !chain.forwardTargets().allMatch(exists));
        if (stale.isEmpty()) {
            return List.of();
        }
        TableListing actual = TableListing.read(namespace, table);
        if (actual.isDormant()) {
            // The kernel refuses to wake a table in the transaction that adds a base chain.
            namespace.run("nft", "add table " + table);
        }
        stale.entrySet()
                .removeIf(each -> isActive(actual, each.getKey())
                        && actual.chain(each.getKey()).equals(each.getValue().listing()));
        if (stale.isEmpty()) {
            return List.of();
        }
        List<String> damaged = new ArrayList<>();
        StringBuilder script = new StringBuilder();
        stale.forEach((device, chain) -> {
            if (chain.listing().isEmpty() && isActive(actual, device)) {
                script.append(rewrite(device, chain.rules()));
            } else {
                damaged.add(device);
                script.append(recreation(device, chain.rules()));
            }
        });
        namespace.run(List.of("nft", "-f", "-"), script.toString());
        TableListing loaded = TableListing.read(namespace, table);
        stale.forEach((device, chain) -> chains.put(device, new Chain(chain.rules(), loaded.chain(device))));
        return damaged;
    }

    private static boolean isActive(TableListing listing, String device) {
        if (listing.isDormant() || !listing.hasRules(device)) {
            return false;
        }
        String hook = listing.chain(device).getFirst();
        return hook.contains(device) && hook.endsWith("policy drop;");
    }

    /** Returns those of the devices that have no active chain, and whose rules are unknown to {@link #repair}. */
    public List<String> unguarded(List<String> devices) {
        List<String> unknown =
                devices.stream().filter(device -> !chains.containsKey(device)).toList();
        if (unknown.isEmpty()) {
            return unknown;
        }
        TableListing actual = TableListing.read(namespace, table);
        return unknown.stream().filter(device -> !isActive(actual, device)).toList();
    }

    /** Returns a script that replaces the rules and leaves the chain attached, so that no frame is lost. */
    private String rewrite(String device, List<String> rules) {
        String chain = table + " " + device;
        return "add counter " + table + " spoofed\nflush chain " + chain + "\n"
                + rules.stream()
                        .map(rule -> "add rule " + chain + " " + rule + "\n")
                        .collect(Collectors.joining());
    }

    /** Returns a script that recreates the chain, because one left by an earlier device of the same name is not attached to this one. */
    private String recreation(String device, List<String> rules) {
        return """
                add table %1$s
                add counter %1$s spoofed
                add chain %1$s %2$s
                flush chain %1$s %2$s
                delete chain %1$s %2$s
                table %1$s {
                chain %2$s {
                type filter hook ingress device "%2$s" priority -500; policy drop;
                %3$s
                }
                }
                """.formatted(table, device, String.join("\n", rules));
    }

    /** @throws CommandException if the rules could not be loaded; the instance must not start */
    public void guard(String tap, String mac, String address) {
        install(tap, routedRules(mac, Ipv6Prefix.parse(address)));
    }

    /**
     * Guards a port of a VM network.
     *
     * @param ipv4 null if the port has no IPv4 address
     * @throws CommandException if the rules could not be loaded; the VM must not start
     */
    public void guard(String tap, String mac, String ipv6, @Nullable String ipv4) {
        install(tap, segmentRules(mac, Ipv6Prefix.parse(ipv6), ipv4));
    }

    /**
     * Guards a port of a bridged network. The guest may use any address of the LAN, but cannot act as its router, DHCP server or
     * switch, which could disconnect the host. Nor can it use the LAN to bypass the isolation of the cluster's addresses.
     *
     * @param forwardTo the device that sends the accepted frames; null if the tap is a port of a bridge
     * @throws CommandException if the rules could not be loaded; the VM must not start
     */
    public void guardLanPort(String tap, String mac, Subnet cluster, @Nullable String forwardTo) {
        List<String> rules = link(mac, null);
        rules.addAll(List.of(
                "ether daddr 01:80:c2:00:00:00/44 " + SPOOFED,
                "meta protocol arp arp saddr ether != " + mac + " " + SPOOFED,
                "icmpv6 type { nd-router-advert, nd-redirect } " + SPOOFED,
                "udp sport { 67, 547 } " + SPOOFED,
                "ip6 saddr " + cluster.prefix() + " " + SPOOFED,
                "ip6 daddr " + cluster.prefix() + " " + SPOOFED,
                forwardTo == null ? "accept" : forwardRule(forwardTo)));
        install(tap, rules);
    }

    /**
     * Sends every frame that arrives on one device out of another, past the host's network stack.
     *
     * @throws CommandException if the rules could not be loaded
     */
    public void forward(String from, String to) {
        install(from, List.of(forwardRule(to)));
    }

    private static String forwardRule(String device) {
        return FORWARD + "\"" + device + "\"";
    }

    /**
     * Drops everything that reaches the host through this device.
     *
     * @throws CommandException if the rules could not be loaded
     */
    public void close(String device) {
        install(device, List.of("drop"));
    }

    /** Deletes the chain of a deleted tap, if it still exists. */
    public void release(String tap) {
        chains.remove(tap);
        if (!guarded().contains(tap)) {
            return;
        }
        try {
            namespace.run(List.of("nft", "-f", "-"), "delete chain " + table + " " + tap + "\n");
        } catch (CommandException e) {
            if (guarded().contains(tap)) {
                throw e;
            }
        }
    }

    /** Returns the taps that have a chain, sorted by name. */
    public Set<String> guarded() {
        Set<String> taps = new TreeSet<>();
        for (JsonNode entry : Json.parse(namespace.run("nft", "-j", "list", "chains", "netdev"))
                .path("nftables")) {
            JsonNode chain = entry.path("chain");
            if (table.equals("netdev " + chain.path("table").asText())) {
                taps.add(chain.path("name").asText());
            }
        }
        return taps;
    }

    /** Returns the number of spoofed frames dropped since the table was created, or 0 if there is no table. */
    public long spoofed() {
        long packets = 0;
        for (JsonNode entry :
                Json.parse(namespace.run("nft", "-j", "list", "counters")).path("nftables")) {
            JsonNode counter = entry.path("counter");
            if (counter.path("family").asText().equals("netdev")
                    && table.equals("netdev " + counter.path("table").asText())) {
                packets += counter.path("packets").asLong();
            }
        }
        return packets;
    }

    /** Deletes the table if it exists. */
    public void remove() {
        chains.clear();
        namespace.run(List.of("nft", "-f", "-"), "add table " + table + "\ndelete table " + table + "\n");
    }

    /** Returns the link-local address that the guest's kernel derives from the MAC address (RFC 4291 appendix A). */
    public static String linkLocal(String mac) {
        byte[] bytes = HexFormat.ofDelimiter(":").parseHex(mac);
        return Ipv6Prefix.parse("fe80::%02x%02x:%02xff:fe%02x:%02x%02x"
                        .formatted(bytes[0] ^ 2, bytes[1], bytes[2], bytes[3], bytes[4], bytes[5]))
                .address();
    }
}
