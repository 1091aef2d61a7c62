package dev.vt.agent.network;

import dev.vt.api.node.NodeNetwork;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.host.HostSetting;
import dev.vt.overlay.host.HostState;
import dev.vt.overlay.name.NameServer;
import dev.vt.overlay.name.Resolver;
import dev.vt.overlay.name.Upstreams;
import dev.vt.overlay.name.Zone;
import dev.vt.overlay.translate.Uplink;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the node's resolver on each address that guests are given. Runs under the lock of {@link HostNetwork}. */
final class NodeDns implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NodeDns.class);
    private static final int PORT = 53;
    private static final Path RESOLV_CONF = Path.of("/etc/resolv.conf");

    private final Resolver.AliasSource aliases;
    private final Map<String, NameServer> servers = new HashMap<>();
    private @Nullable Resolver resolver;
    private boolean triedIpv4;
    private boolean reportedIpv4;

    NodeDns(Resolver.AliasSource aliases) {
        this.aliases = aliases;
    }

    /** @throws IOException if an IPv6 resolver cannot be started */
    void apply(NodeNetwork network, Uplink uplink, boolean translating) throws IOException {
        resolver().use(Zone.of(network), uplink, translating);
        Subnet subnet = Subnet.parse(network.subnet());
        listen(subnet.resolver(), false);
        listen(subnet.dualStackResolver(), true);
        if (!triedIpv4) {
            triedIpv4 = true;
            listenOnIpv4();
        }
    }

    /** This is the second resolver of guests, so they do without it where another DNS server holds the port. */
    private void listenOnIpv4() {
        try {
            listen(Ipv4Addresses.GATEWAY, true);
        } catch (CommandException | IOException e) {
            if (!reportedIpv4) {
                log.warn("could not start the IPv4 resolver address={}", Ipv4Addresses.GATEWAY, e);
            }
            reportedIpv4 = true;
        }
    }

    /** Makes the next {@link #apply} try the IPv4 resolver again. */
    void forget() {
        triedIpv4 = false;
    }

    /** See {@link Resolver#providerNat64}. */
    Optional<Ipv6Prefix> providerNat64(Optional<Ipv6Prefix> known) {
        try {
            return resolver().providerNat64(known);
        } catch (IOException e) {
            log.warn("could not read the host's resolvers file={}", RESOLV_CONF, e);
            return known;
        }
    }

    private Resolver resolver() throws IOException {
        if (resolver == null) {
            resolver = new Resolver(Upstreams.ofHost(RESOLV_CONF), aliases);
        }
        return resolver;
    }

    private void listen(String address, boolean dualStack) throws IOException {
        if (!servers.containsKey(address)) {
            HostState.apply(NetworkNamespace.OWN, List.of(HostSetting.Address.loopback(address)));
            servers.put(address, NameServer.open(InetAddress.ofLiteral(address), PORT, resolver(), dualStack));
        }
    }

    /** Returns the addresses on which the resolver listens. */
    List<HostSetting.Address> hostSettings() {
        return servers.keySet().stream()
                .sorted()
                .map(HostSetting.Address::loopback)
                .toList();
    }

    /** Removes the resolvers' addresses from the host. */
    static void release(Subnet subnet) {
        for (String address : List.of(
                subnet.resolver() + "/128", subnet.dualStackResolver() + "/128", Ipv4Addresses.GATEWAY + "/32")) {
            try {
                NetworkNamespace.OWN.run("ip", "addr", "del", address, "dev", "lo");
            } catch (CommandException e) {
                log.info("resolver address was not set address={}", address);
            }
        }
    }

    @Override
    public void close() {
        for (NameServer server : servers.values()) {
            try {
                server.close();
            } catch (IOException e) {
                log.warn("name server could not be closed", e);
            }
        }
    }
}
