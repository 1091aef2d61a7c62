package dev.vt.distribution;

import dev.vt.cli.http.PinnedAddresses;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Orders the addresses of every name that this process resolves, so that the first is one to which the host has a
 * route. Java's clients connect only to the first address, and Java puts IPv4 first even on an IPv6-only host. No
 * address is added or removed, except that the client pins the API's name to one server ({@link PinnedAddresses}).
 * The JVM loads this class as a service (ADR 198). Thread-safe.
 */
public final class RoutableFirstResolver extends InetAddressResolverProvider {
    private static final int DISCARD_PORT = 9;

    @Override
    public String name() {
        return "vt";
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        InetAddressResolver system = configuration.builtinResolver();
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                Optional<InetAddress> pinned = PinnedAddresses.of(host);
                if (pinned.isPresent()) {
                    return pinned.stream();
                }
                return ordered(system.lookupByName(host, policy).toList(), RoutableFirstResolver::isRoutable).stream();
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                return system.lookupByAddress(address);
            }
        };
    }

    /** Moves the first routable address to the front, if the name has addresses of both families. */
    static List<InetAddress> ordered(List<InetAddress> found, Predicate<InetAddress> routable) {
        int ipv4 = 0;
        for (InetAddress address : found) {
            ipv4 += address instanceof Inet4Address ? 1 : 0;
        }
        if (ipv4 == 0 || ipv4 == found.size()) {
            return found;
        }
        List<InetAddress> ordered = new ArrayList<>(found);
        for (int i = 0; i < found.size(); i++) {
            if (routable.test(found.get(i))) {
                ordered.addFirst(ordered.remove(i));
                break;
            }
        }
        return ordered;
    }

    /** Connecting a UDP socket looks up the route and the source address, and sends nothing. */
    private static boolean isRoutable(InetAddress address) {
        if (address.isLoopbackAddress()) {
            return true;
        }
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.connect(new InetSocketAddress(address, DISCARD_PORT));
            InetAddress source = ((InetSocketAddress) channel.getLocalAddress()).getAddress();
            // Some IPv6-only hosts have a link-local IPv4 address with a default route that leads nowhere.
            return !source.isAnyLocalAddress() && (!source.isLinkLocalAddress() || address.isLinkLocalAddress());
        } catch (IOException noRoute) {
            return false;
        }
    }
}
