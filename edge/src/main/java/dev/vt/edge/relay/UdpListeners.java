package dev.vt.edge.relay;

import dev.vt.edge.table.Endpoint;
import dev.vt.edge.table.Route;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listening sockets of UDP routes, each registered with its route as the attachment. There is one for each address of the host:
 * a wildcard socket could reply from the wrong address, and would collide with the host's resolvers on port 53. Guarded by the lock of
 * its {@link UdpRelay}.
 */
final class UdpListeners {
    private static final Logger log = LoggerFactory.getLogger(UdpListeners.class);

    private final Map<InetSocketAddress, SelectionKey> open = new HashMap<>();
    private final Set<InetSocketAddress> failed = new HashSet<>();
    private List<InetAddress> hostAddresses = List.of();

    void readHostAddresses() {
        try {
            hostAddresses = HostAddresses.all();
        } catch (SocketException e) {
            log.debug("host addresses could not be read, using the previous ones", e);
        }
    }

    /**
     * Opens and closes sockets to match the routes.
     *
     * @param configured the edge's listen address
     * @return the ids of the routes that have no socket, or lack one on an address of the host
     */
    Set<String> reconcile(Map<Endpoint, Route> routes, InetAddress configured, Selector selector) {
        Set<InetSocketAddress> wanted = new HashSet<>();
        Set<String> bound = new HashSet<>();
        Set<String> unbound = new HashSet<>();
        routes.forEach((endpoint, route) -> {
            for (InetAddress address : addresses(endpoint, configured)) {
                InetSocketAddress local = new InetSocketAddress(address, endpoint.port());
                wanted.add(local);
                if (listen(local, route, selector)) {
                    bound.add(route.id());
                } else if (endpoint.isShared() || endpoint.isSharedIpv4()) {
                    unbound.add(route.id());
                }
            }
        });
        open.forEach((local, key) -> {
            if (!wanted.contains(local)) {
                UdpFlows.close((DatagramChannel) key.channel());
            }
        });
        open.keySet().retainAll(wanted);
        failed.retainAll(wanted);
        routes.values().stream()
                .map(Route::id)
                .filter(id -> !bound.contains(id))
                .forEach(unbound::add);
        return Set.copyOf(unbound);
    }

    private List<InetAddress> addresses(Endpoint endpoint, InetAddress configured) {
        boolean ipv4 = configured instanceof Inet4Address;
        if (endpoint.isShared() || (endpoint.isSharedIpv4() && ipv4)) {
            return configured.isAnyLocalAddress() ? ofHost(ipv4) : List.of(configured);
        }
        if (endpoint.isSharedIpv4()) {
            return configured.isLoopbackAddress() ? List.of(InetAddress.ofLiteral("127.0.0.1")) : ofHost(true);
        }
        return List.of(InetAddress.ofLiteral(endpoint.address()));
    }

    private List<InetAddress> ofHost(boolean ipv4) {
        return hostAddresses.stream()
                .filter(address -> (address instanceof Inet4Address) == ipv4)
                .toList();
    }

    private boolean listen(InetSocketAddress local, Route route, Selector selector) {
        try {
            SelectionKey key = open.get(local);
            if (key == null) {
                key = bind(local, selector);
                open.put(local, key);
                failed.remove(local);
            }
            key.attach(route);
            return true;
        } catch (IOException e) {
            if (failed.add(local)) {
                log.warn("UDP port could not be bound address={}", local, e);
            }
            return false;
        }
    }

    private static SelectionKey bind(InetSocketAddress local, Selector selector) throws IOException {
        DatagramChannel channel = DatagramChannel.open(
                local.getAddress() instanceof Inet4Address
                        ? StandardProtocolFamily.INET
                        : StandardProtocolFamily.INET6);
        try {
            // A successor binds beside this process. On port 53 that would also split the queries with the edge's own
            // name server.
            return channel.setOption(StandardSocketOptions.SO_REUSEPORT, local.getPort() != HostAddresses.DNS_PORT)
                    .bind(local)
                    .configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }
}
