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
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Installs anti-spoofing rules at the ingress of each tap, so that an instance can send only frames with its own MAC
 * and IP addresses. The rules run before the host's network stack sees a frame. Each tap has a chain of the same name
 * in the node's netdev table. Some kernels retain the chain of a deleted device, so it is deleted explicitly after the
 * tap.
 */
public final class TapGuard {
    private static final String SPOOFED = "counter name spoofed drop";

    private final NetworkNamespace namespace;
    private final String table;

    public TapGuard(NetworkNamespace namespace, FilterScope scope) {
        this.namespace = namespace;
        this.table = "netdev " + scope.table();
    }

    /**
     * Returns the script that guards a tap. It recreates the chain, because one left by an earlier tap of the same name
     * is not attached to this tap.
     *
     * @param tap the interface name
     * @param mac six bytes in hex, separated by colons
     */
    String text(String tap, String mac, Ipv6Prefix address) {
        List<String> rules = link(mac, Ipv4Addresses.ofGuest(address).orElse(null));
        rules.addAll(List.of(
                "meta protocol != ip6 " + SPOOFED,
                "icmpv6 type { nd-router-advert, nd-redirect } " + SPOOFED,
                "udp dport { 546, 547 } " + SPOOFED,
                "ip6 saddr { " + address.address() + ", " + linkLocal(mac) + " } accept",
                "ip6 saddr :: icmpv6 type nd-neighbor-solicit accept",
                SPOOFED));
        return text(tap, rules);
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
     * Like {@link #text(String, String, Ipv6Prefix)}, for a port of a VM network. Its members learn addresses from each
     * other, so ARP and neighbour advertisements for foreign addresses are dropped too.
     *
     * @param ipv4 null if the port has no IPv4 address
     */
    String text(String tap, String mac, Ipv6Prefix ipv6, @Nullable String ipv4) {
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
        return text(tap, rules);
    }

    private String text(String device, List<String> rules) {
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
        namespace.run(List.of("nft", "-f", "-"), text(tap, mac, Ipv6Prefix.parse(address)));
    }

    /**
     * Guards a port of a VM network.
     *
     * @param ipv4 null if the port has no IPv4 address
     * @throws CommandException if the rules could not be loaded; the VM must not start
     */
    public void guard(String tap, String mac, String ipv6, @Nullable String ipv4) {
        namespace.run(List.of("nft", "-f", "-"), text(tap, mac, Ipv6Prefix.parse(ipv6), ipv4));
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
        namespace.run(List.of("nft", "-f", "-"), text(tap, rules));
    }

    /**
     * Sends every frame that arrives on one device out of another, past the host's network stack.
     *
     * @throws CommandException if the rules could not be loaded
     */
    public void forward(String from, String to) {
        namespace.run(List.of("nft", "-f", "-"), text(from, List.of(forwardRule(to))));
    }

    private static String forwardRule(String device) {
        return "fwd to \"" + device + "\"";
    }

    /**
     * Drops everything that reaches the host through this device.
     *
     * @throws CommandException if the rules could not be loaded
     */
    public void close(String device) {
        namespace.run(List.of("nft", "-f", "-"), text(device, List.of("drop")));
    }

    /** Deletes the chain of a deleted tap, if it still exists. */
    public void release(String tap) {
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
