package dev.vt.edge.http;

import dev.vt.api.edge.EdgeTable;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Adds the headers that identify a connection's client to backends, and removes any such headers that the client sent.
 */
final class ForwardingHeaders {
    static final AsciiString REQUEST_ID = AsciiString.cached("X-Request-Id");
    static final AsciiString FOR = AsciiString.cached("X-Forwarded-For");
    static final AsciiString PROTO = AsciiString.cached("X-Forwarded-Proto");
    static final AsciiString PREFIX = AsciiString.cached("X-Forwarded-Prefix");

    private static final AsciiString FORWARDED = AsciiString.cached("Forwarded");
    private static final AsciiString HOST = AsciiString.cached("X-Forwarded-Host");
    private static final AsciiString PORT = AsciiString.cached("X-Forwarded-Port");
    private static final AsciiString REAL_IP = AsciiString.cached("X-Real-IP");
    private static final AsciiString HTTPS = AsciiString.cached("https");
    private static final AsciiString HTTP = AsciiString.cached("http");

    private static final String UNTRUSTED_PREFIX = "x-forwarded";
    /** Frameworks read {@code Client-IP} as the client's address; CGI turns {@code Proxy} into {@code HTTP_PROXY}. */
    private static final List<String> UNTRUSTED =
            List.of("forwarded", "x-real-ip", "x-request-id", "client-ip", "x-client-ip", "proxy");

    private final AsciiString address;
    private final AsciiString port;
    private final AsciiString scheme;
    private final String node;
    /** Nearly all requests of a connection have the same host. */
    private String lastAuthority = "";

    private AsciiString lastForwarded = AsciiString.EMPTY_STRING;

    ForwardingHeaders(InetAddress client, int port) {
        this.address = new AsciiString(NetUtil.toAddressString(client));
        this.port = new AsciiString(Integer.toString(port));
        this.scheme = port == EdgeTable.Route.PLAIN_PORT ? HTTP : HTTPS;
        this.node = client instanceof Inet6Address ? "\"[" + address + "]\"" : address.toString();
    }

    /** @param authority a valid hostname with an optional port */
    void apply(HttpHeaders headers, String authority, String requestId) {
        removeUntrusted(headers);
        if (!authority.equals(lastAuthority)) {
            lastAuthority = authority;
            lastForwarded = new AsciiString("for=" + node + ";host=\"" + authority + "\";proto=" + scheme);
        }
        headers.add(FOR, address)
                .add(PROTO, scheme)
                .add(HOST, authority)
                .add(PORT, port)
                .add(REAL_IP, address)
                .add(FORWARDED, lastForwarded)
                .add(REQUEST_ID, requestId);
    }

    private static void removeUntrusted(HttpHeaders headers) {
        List<CharSequence> found = new ArrayList<>();
        for (Iterator<Map.Entry<CharSequence, CharSequence>> all = headers.iteratorCharSequence(); all.hasNext(); ) {
            CharSequence name = all.next().getKey();
            if (isUntrusted(name)) {
                found.add(name);
            }
        }
        found.forEach(headers::remove);
    }

    private static boolean isUntrusted(CharSequence name) {
        for (int i = 0; i < UNTRUSTED.size(); i++) {
            if (name.length() == UNTRUSTED.get(i).length() && startsWith(name, UNTRUSTED.get(i))) {
                return true;
            }
        }
        return name.length() >= UNTRUSTED_PREFIX.length() && startsWith(name, UNTRUSTED_PREFIX);
    }

    /** CGI, WSGI and PHP do not distinguish an underscore or a dot in a header name from a hyphen. */
    private static boolean startsWith(CharSequence name, String prefix) {
        for (int i = 0; i < prefix.length(); i++) {
            char c = name.charAt(i);
            if ((c == '_' || c == '.' ? '-' : AsciiString.toLowerCase(c)) != prefix.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
