package dev.vt.gossip;

import dev.vt.kernel.Rfc5952;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Converts socket addresses to and from text, without DNS. */
public final class Addresses {
    private Addresses() {}

    /** Returns {@code address:port}, with an IPv6 address compressed and in brackets. */
    public static String text(InetSocketAddress address) {
        String host = address.getAddress().getHostAddress();
        if (address.getAddress() instanceof Inet6Address ipv6) {
            String zone = host.contains("%") ? host.substring(host.indexOf('%')) : "";
            host = "[" + Rfc5952.text(ipv6.getAddress()) + zone + "]";
        }
        return host + ":" + address.getPort();
    }

    /** @throws IllegalArgumentException if the text is not a result of {@link #text} */
    public static InetSocketAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon <= 0) {
            throw new IllegalArgumentException("not ADDRESS:PORT: " + text);
        }
        return new InetSocketAddress(
                InetAddress.ofLiteral(text.substring(0, colon)), Integer.parseInt(text.substring(colon + 1)));
    }

    /** Listens on all interfaces, because NAT may translate the advertised address; but keeps a local cluster local. */
    static InetSocketAddress listen(InetAddress advertised, int port) {
        return advertised.isLoopbackAddress() ? new InetSocketAddress(advertised, port) : new InetSocketAddress(port);
    }
}
