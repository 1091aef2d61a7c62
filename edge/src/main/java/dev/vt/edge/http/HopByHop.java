package dev.vt.edge.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.util.List;

/** Headers that apply to one connection and are not forwarded (RFC 9110, 7.6.1). */
final class HopByHop {
    private static final List<AsciiString> NAMES = List.of(
            HttpHeaderNames.CONNECTION,
            HttpHeaderNames.TE,
            HttpHeaderNames.TRANSFER_ENCODING,
            HttpHeaderNames.UPGRADE,
            AsciiString.cached("keep-alive"),
            AsciiString.cached("proxy-connection"));

    private HopByHop() {}

    static void remove(HttpHeaders headers) {
        if (headers.contains(HttpHeaderNames.CONNECTION)) {
            for (String value : headers.getAll(HttpHeaderNames.CONNECTION)) {
                for (String name : value.split(",")) {
                    // Without its length, a body would be read as the next message.
                    if (!HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(name.strip())) {
                        headers.remove(name.strip());
                    }
                }
            }
        }
        for (int i = 0; i < NAMES.size(); i++) {
            headers.remove(NAMES.get(i));
        }
    }

    /** The only upgrade that is forwarded: one to h2c would let a client send requests that the proxy does not see. */
    static boolean isWebSocket(HttpHeaders headers) {
        return headers.contains(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true)
                && headers.containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE, true);
    }

    static void addWebSocket(HttpHeaders headers) {
        headers.add("Connection", "Upgrade").add("Upgrade", HttpHeaderValues.WEBSOCKET);
    }
}
