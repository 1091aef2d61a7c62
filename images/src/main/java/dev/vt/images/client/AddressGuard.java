package dev.vt.images.client;

import dev.vt.images.ImageException;
import dev.vt.images.RegistryHost;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;

/**
 * Restricts the addresses of registry requests, to prevent server-side request forgery: the user who names an image,
 * and a registry that redirects, both choose where a server connects. It is checked before each request. The JVM's DNS
 * cache outlasts the gap between check and request, so both see the same addresses.
 */
@FunctionalInterface
public interface AddressGuard {
    /** Allows every address. For clients that choose their own registry. */
    AddressGuard NONE = target -> {};

    /** @throws ImageException if the target is not allowed */
    void check(URI target);

    /** @param allowed entries of {@link PrivateHosts}: the registries that may have private addresses */
    static AddressGuard publicOnly(Collection<String> allowed) {
        PrivateHosts known = new PrivateHosts(allowed);
        return target -> {
            RegistryHost host = RegistryHost.of(target);
            if (known.allows(host)) {
                return;
            }
            try {
                for (InetAddress address : InetAddress.getAllByName(target.getHost())) {
                    if (isInternal(address) && !known.allows(address, host.port())) {
                        throw RegistryErrors.privateAddress(host, address);
                    }
                }
            } catch (UnknownHostException e) {
                throw RegistryErrors.unknownHost(host, e);
            }
        };
    }

    /** Whether an address is loopback, private or otherwise not globally routable (RFC 6890). */
    static boolean isInternal(InetAddress address) {
        byte[] bytes = address.getAddress();
        if (address.isAnyLocalAddress()
                || address.isLoopbackAddress()
                || address.isLinkLocalAddress()
                || address.isSiteLocalAddress()
                || address.isMulticastAddress()) {
            return true;
        }
        if (address instanceof Inet4Address) {
            int first = Byte.toUnsignedInt(bytes[0]);
            boolean carrierGrade = first == 100 && (bytes[1] & 0xc0) == 64;
            return first == 0 || carrierGrade || first >= 240;
        }
        // On an IPv6-only host, DNS64 gives an IPv4-only registry an address in 64:ff9b::/96.
        if (HexFormat.of().formatHex(bytes).startsWith("0064ff9b0000000000000000")) {
            return isInternalIpv4(Arrays.copyOfRange(bytes, 12, 16));
        }
        // Only 2000::/3 is global. This excludes unique local and IPv4-mapped addresses.
        return (bytes[0] & 0xe0) != 0x20;
    }

    private static boolean isInternalIpv4(byte[] address) {
        try {
            return isInternal(InetAddress.getByAddress(address));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an IPv4 address has four bytes", e);
        }
    }
}
