package dev.vt.overlay.translate;

import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The address families by which a node reaches the internet.
 *
 * @param providerNat64 the /96 of the network's own NAT64; only on a node without IPv4
 */
public record Uplink(boolean ipv4, boolean ipv6, Optional<Ipv6Prefix> providerNat64) {
    public static final Uplink BOTH = new Uplink(true, true, Optional.empty());
    public static final Uplink IPV4_ONLY = new Uplink(true, false, Optional.empty());

    private static final Ipv6Prefix LINK_LOCAL = Ipv6Prefix.parse("fe80::/10");

    // Only a default route leads to these reserved addresses. No packet is sent to them.
    private static final String ANY_IPV4 = "192.0.0.8";
    private static final String ANY_IPV6 = "2001:db8:ffff:ffff::1";

    public static Uplink ipv6Only(Optional<Ipv6Prefix> providerNat64) {
        return new Uplink(false, true, providerNat64);
    }

    /**
     * Reads the host's routes. A host with no default route at all counts as having both families, because neither is
     * known to be better.
     *
     * @param providerNat64 discovers the network's NAT64; called only if the host lacks IPv4
     */
    public static Uplink detect(
            NetworkNamespace namespace, Subnet overlay, Supplier<Optional<Ipv6Prefix>> providerNat64) {
        boolean ipv4 = source(namespace, ANY_IPV4).isPresent();
        // Routers also advertise a default route on links where the host has no usable address.
        boolean ipv6 = source(namespace, ANY_IPV6)
                .map(Ipv6Prefix::parse)
                .filter(source ->
                        !LINK_LOCAL.contains(source) && !overlay.prefix().contains(source))
                .isPresent();
        return ipv4 == ipv6 ? BOTH : ipv4 ? IPV4_ONLY : ipv6Only(providerNat64.get());
    }

    /** Returns the address from which the host would reach a destination, or empty if it has no route. */
    private static Optional<String> source(NetworkNamespace namespace, String destination) {
        try {
            return Optional.ofNullable(Json.parse(namespace.run("ip", "-j", "route", "get", destination))
                    .path(0)
                    .path("prefsrc")
                    .textValue());
        } catch (CommandException unreachable) {
            return Optional.empty();
        }
    }

    /** Returns whether IPv4 hosts are reachable, directly or through the provider's NAT64. */
    public boolean reachesIpv4() {
        return ipv4 || providerNat64.isPresent();
    }
}
