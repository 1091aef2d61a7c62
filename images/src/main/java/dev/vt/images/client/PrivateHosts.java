package dev.vt.images.client;

import dev.vt.images.RegistryHost;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The hosts that may have private addresses: entries are {@code host}, {@code host:port} or a CIDR range. Immutable. */
public final class PrivateHosts {
    private record Range(InetAddress base, int length) {
        boolean contains(InetAddress address) {
            int hostBits = base.getAddress().length * Byte.SIZE - length;
            return address.getAddress().length == base.getAddress().length
                    && number(address).shiftRight(hostBits).equals(number(base).shiftRight(hostBits));
        }

        private static BigInteger number(InetAddress address) {
            return new BigInteger(1, address.getAddress());
        }
    }

    private final List<String> names = new ArrayList<>();
    private final List<RegistryHost> hosts = new ArrayList<>();
    private final List<Range> ranges = new ArrayList<>();

    /** A malformed entry allows nothing. */
    public PrivateHosts(Collection<String> entries) {
        entries.forEach(this::add);
    }

    public static boolean isValid(String entry) {
        return new PrivateHosts(List.of()).add(entry);
    }

    private boolean add(String entry) {
        try {
            int slash = entry.indexOf('/');
            if (slash >= 0) {
                InetAddress base = InetAddress.ofLiteral(entry.substring(0, slash));
                int length = Integer.parseInt(entry.substring(slash + 1));
                return length >= 0
                        && length <= base.getAddress().length * Byte.SIZE
                        && ranges.add(new Range(base, length));
            }
            boolean bareIpv6 = !entry.startsWith("[") && entry.indexOf(':') != entry.lastIndexOf(':');
            RegistryHost host = RegistryHost.parse(bareIpv6 ? "[" + entry + "]" : entry);
            return !bareIpv6 && entry.matches(".*:[0-9]+") ? hosts.add(host) : names.add(host.name());
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    public boolean allows(RegistryHost host) {
        return names.contains(host.name()) || hosts.contains(host);
    }

    public boolean allows(InetAddress address, int port) {
        return allows(RegistryHost.of(address, port)) || ranges.stream().anyMatch(range -> range.contains(address));
    }
}
