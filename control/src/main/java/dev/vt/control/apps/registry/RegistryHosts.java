package dev.vt.control.apps.registry;

import dev.vt.images.RegistryHost;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The names and addresses of the built-in registry, which every server serves on its API port. Thread-safe. */
final class RegistryHosts {
    private final InetSocketAddress listen;
    private final RegistrySettings settings;
    private final Supplier<List<RegistryHost>> servers;
    private final Supplier<Optional<String>> apiName;

    /**
     * @param servers the advertised API addresses of the cluster's servers, this one first; empty for a single server
     * @param apiName the name that all servers share, which may resolve to a floating address
     */
    RegistryHosts(
            InetSocketAddress listen,
            RegistrySettings settings,
            Supplier<List<RegistryHost>> servers,
            Supplier<Optional<String>> apiName) {
        this.apiName = apiName;
        this.listen = listen;
        this.settings = settings;
        this.servers = servers;
    }

    /** Whether the host names a server's API port. Queries DNS only if the port is that of a server. */
    boolean contains(RegistryHost host) {
        List<RegistryHost> candidates = servers.get().stream()
                .filter(server -> server.port() == host.port())
                .toList();
        boolean ownPort = host.port() == listen.getPort();
        if (candidates.contains(host) || (ownPort && isOwnName(host))) {
            return true;
        }
        if (!ownPort && candidates.isEmpty()) {
            return false;
        }
        List<InetAddress> addresses = resolve(host);
        return (ownPort && addresses.stream().anyMatch(this::listensOn))
                || candidates.stream()
                        .flatMap(server -> resolve(server).stream())
                        .anyMatch(addresses::contains);
    }

    /** Returns the address of this server's own registry; its certificate lists this address. */
    RegistryHost local() {
        InetAddress address = listen.getAddress();
        if (!address.isAnyLocalAddress()) {
            return RegistryHost.of(address, listen.getPort());
        }
        return RegistryHost.of(address instanceof Inet6Address ? "::1" : "127.0.0.1", listen.getPort());
    }

    /** Returns the hosts that nodes pull from, in order. The host in a reference is not used: it may be {@code localhost}. */
    List<RegistryHost> forNodes() {
        List<RegistryHost> hosts = new ArrayList<>(servers.get());
        if (hosts.isEmpty() && !settings.advertised().isEmpty()) {
            hosts.add(RegistryHost.of(settings.advertised(), listen.getPort()));
        }
        if (portOnAllAddresses().isEmpty() && !hosts.contains(local())) {
            hosts.add(local());
        }
        return hosts;
    }

    /** The API port if it is open on all addresses, and so on the one at which a node reaches this server. */
    OptionalInt portOnAllAddresses() {
        return listen.getAddress().isAnyLocalAddress() ? OptionalInt.of(listen.getPort()) : OptionalInt.empty();
    }

    private boolean isOwnName(RegistryHost host) {
        return host.name().equals("localhost")
                || Stream.concat(settings.names().stream(), apiName.get().stream())
                        .anyMatch(name -> RegistryHost.of(name, host.port()).equals(host));
    }

    private boolean listensOn(InetAddress address) {
        if (portOnAllAddresses().isEmpty()) {
            return address.equals(listen.getAddress());
        }
        try {
            return address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return false;
        }
    }

    private static List<InetAddress> resolve(RegistryHost host) {
        try {
            return List.of(InetAddress.getAllByName(host.name()));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }
}
