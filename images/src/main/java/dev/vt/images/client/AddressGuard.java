package dev.vt.images.client;

import dev.vt.images.ImageException;
import dev.vt.images.RegistryHost;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Collection;

/**
 * Which addresses may be asked on behalf of others (security.md SC-18): whoever names an image, and whoever a registry redirects to,
 * chooses where a server sends a request. Asked before each; the JVM keeps a name's addresses for longer than there is between the two.
 */
@FunctionalInterface
public interface AddressGuard {
    /** For a machine that asks for itself. */
    AddressGuard NONE = target -> {};

    /** @throws ImageException if it may not be asked */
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

    /** Whether an address is one of this host, its network, or another one that is not the internet (RFC 6890). */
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
        // Only 2000::/3 is the internet: no unique local address, and no IPv4 address in disguise.
        return (bytes[0] & 0xe0) != 0x20;
    }
}
