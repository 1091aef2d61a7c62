package dev.vt.control.compute.exec;

import dev.vt.control.iam.auth.Gatekeeper;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import io.helidon.http.WritableHeaders;
import io.helidon.websocket.WsUpgradeException;
import java.util.Arrays;

/** Checks the HTTP upgrade request of a WebSocket that speaks the exec protocol. */
public final class ExecHandshake {
    private static final String SUBPROTOCOL = "vt.exec.v1";
    private static final HeaderName PROTOCOL_HEADER = HeaderNames.create("Sec-WebSocket-Protocol");

    private ExecHandshake() {}

    /** Returns the headers of the response. */
    public static Headers accept(Headers request) throws WsUpgradeException {
        if (!isSameOrigin(request)) {
            throw new WsUpgradeException("cross-origin WebSocket requests are not allowed");
        }
        boolean offered = request.contains(PROTOCOL_HEADER)
                && Arrays.stream(request.get(PROTOCOL_HEADER).values().split(","))
                        .anyMatch(name -> name.strip().equals(SUBPROTOCOL));
        if (!offered) {
            throw new WsUpgradeException("the subprotocol " + SUBPROTOCOL + " must be offered");
        }
        return WritableHeaders.create().set(PROTOCOL_HEADER, SUBPROTOCOL);
    }

    /**
     * Prevents cross-site WebSocket hijacking. Browsers send an Origin header, which must match this server; other
     * clients send none.
     */
    private static boolean isSameOrigin(Headers headers) {
        String origin = headers.first(HeaderNames.ORIGIN).orElse("");
        String host = headers.first(HeaderNames.HOST).orElse("");
        return origin.isEmpty()
                || Gatekeeper.sameOrigin(origin, host, true)
                || Gatekeeper.sameOrigin(origin, host, false);
    }
}
