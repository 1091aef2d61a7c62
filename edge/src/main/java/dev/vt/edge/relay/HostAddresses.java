package dev.vt.edge.relay;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the host's outside addresses, for listeners that cannot use a wildcard address. */
final class HostAddresses {
    /** The resolvers of the agent and of systemd have this port on their own addresses. */
    static final int DNS_PORT = 53;

    /** Loopback and the agent's devices, which have the addresses of the overlay and of its resolver. */
    private static final Pattern INTERNAL_DEVICE = Pattern.compile("lo|v[a-z0-9][0-9a-hjkmnp-tv-z]{11,}");

    private HostAddresses() {}

    static List<InetAddress> all() throws SocketException {
        return NetworkInterface.networkInterfaces()
                .filter(device -> !INTERNAL_DEVICE.matcher(device.getName()).matches())
                .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLinkLocalAddress())
                .toList();
    }

    /** Returns one address of the wildcard's family, preferring a public one, or the wildcard if there is none. */
    static InetAddress insteadOf(InetAddress wildcard) {
        try {
            return all().stream()
                    .filter(address -> (address instanceof Inet4Address) == (wildcard instanceof Inet4Address))
                    .min(Comparator.comparing(InetAddress::isSiteLocalAddress))
                    .orElse(wildcard);
        } catch (SocketException noDevices) {
            return wildcard;
        }
    }
}
