package dev.vt.edge.http;

import dev.vt.edge.table.AddressList;
import dev.vt.kernel.AddressBlock;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetAddress;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The origin of a request: the connection's peer, or the client for which a trusted proxy forwards it.
 *
 * @param forwardedHttps whether a trusted proxy received the request over HTTPS
 */
record Visitor(InetAddress address, boolean forwardedHttps) {
    /** Some load balancers add the client's port. */
    private static final Pattern WITH_PORT = Pattern.compile("\\[([^\\]]+)](?::[0-9]+)?|([0-9.]+):[0-9]+");

    /** Reads {@code X-Forwarded-For} from its end, because a client can write anything before the entries of the proxies. */
    static Visitor of(InetAddress peer, HttpHeaders headers, AddressList trusted) {
        if (!trusted.contains(peer)) {
            return new Visitor(peer, false);
        }
        InetAddress address = peer;
        for (String entry : entries(headers, ForwardingHeaders.FOR).reversed()) {
            String literal = withoutPort(entry);
            if (!trusted.contains(address) || literal.contains("/") || !AddressBlock.isValid(literal)) {
                break;
            }
            address = InetAddress.ofLiteral(literal);
        }
        return new Visitor(
                address, entries(headers, ForwardingHeaders.PROTO).getFirst().equalsIgnoreCase("https"));
    }

    /** Returns one empty entry if the header is absent. */
    private static List<String> entries(HttpHeaders headers, CharSequence name) {
        return List.of(String.join(",", headers.getAll(name)).split(",", -1)).stream()
                .map(String::strip)
                .toList();
    }

    private static String withoutPort(String entry) {
        Matcher match = WITH_PORT.matcher(entry);
        if (!match.matches()) {
            return entry;
        }
        return match.group(1) != null ? match.group(1) : match.group(2);
    }
}
