package dev.vt.edge.dns;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses the addresses of the name server. It cannot listen on all addresses, because the agent's resolver and systemd-resolved have port
 * 53 on theirs.
 */
final class ListenAddresses {
    /** One remote address per family, only to look up the route to it. No packet is sent. */
    private static final List<InetAddress> REMOTE =
            List.of(InetAddress.ofLiteral("198.51.100.1"), InetAddress.ofLiteral("2001:db8::1"));

    private ListenAddresses() {}

    /**
     * For each family: the configured address, or else this machine's share of the enrolled addresses, or else, behind NAT, the address of
     * the default route.
     *
     * @param configured the edge's {@code --listen-address}
     */
    static Set<InetAddress> of(InetAddress configured, List<String> enrolled) {
        Set<InetAddress> chosen = new LinkedHashSet<>();
        for (InetAddress remote : REMOTE) {
            List<InetAddress> own = enrolled.stream()
                    .flatMap(ListenAddresses::ifLocal)
                    .filter(address -> sameFamily(address, remote))
                    .toList();
            if (!configured.isAnyLocalAddress() && sameFamily(configured, remote)) {
                chosen.add(configured);
            } else if (!own.isEmpty() || configured.isLoopbackAddress()) {
                chosen.addAll(own);
            } else {
                sourceTowards(remote).ifPresent(chosen::add);
            }
        }
        return chosen;
    }

    private static boolean sameFamily(InetAddress a, InetAddress b) {
        return a.getAddress().length == b.getAddress().length;
    }

    /** An edge can be enrolled with any text as its address. */
    private static Stream<InetAddress> ifLocal(String text) {
        try {
            InetAddress address = InetAddress.ofLiteral(text);
            return NetworkInterface.getByInetAddress(address) == null ? Stream.empty() : Stream.of(address);
        } catch (IllegalArgumentException | SocketException notLocal) {
            return Stream.empty();
        }
    }

    private static Optional<InetAddress> sourceTowards(InetAddress remote) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(remote, ChallengeDns.PORT));
            return Optional.of(socket.getLocalAddress()).filter(address -> !address.isAnyLocalAddress());
        } catch (SocketException noRoute) {
            return Optional.empty();
        }
    }
}
