package dev.vt.cli.http;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The address of the server in use, by host name. The JDK's HTTP client, which carries exec sessions and
 * image pushes, tries only the first address of a name, so the process's resolver gives it this one. Thread-safe.
 */
public final class PinnedAddresses {
    private static final Map<String, InetAddress> BY_HOST = new ConcurrentHashMap<>();

    private PinnedAddresses() {}

    /** Turns off the JVM's DNS cache, which would hide a pin. Call it before the first lookup. */
    public static void enable() {
        System.setProperty("sun.net.inetaddr.ttl", "0");
    }

    public static Optional<InetAddress> of(String host) {
        return Optional.ofNullable(BY_HOST.get(host));
    }

    /** The address gets the host's name, against which the JDK's client verifies the certificate. */
    static void pin(String host, InetAddress address) throws UnknownHostException {
        BY_HOST.put(host, InetAddress.getByAddress(host, address.getAddress()));
    }

    /** Removes the pin, and returns the host's addresses of the preferred family; empty if the lookup fails. */
    static List<InetAddress> resolve(String host) {
        BY_HOST.remove(host);
        try {
            InetAddress[] all = InetAddress.getAllByName(host);
            return Arrays.stream(all)
                    .filter(each -> each.getAddress().length == all[0].getAddress().length)
                    .toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }
}
