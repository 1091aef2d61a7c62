package dev.vt.control.network.route;

import dev.vt.control.framework.http.Checks;
import org.jspecify.annotations.Nullable;

/** Validates the parts of a request that differ between HTTP routes and other kinds. */
final class HttpRouteChecks {
    private HttpRouteChecks() {}

    /** Refuses settings that the kind of route would ignore. */
    static void check(Checks checks, boolean http, RouteRequest body) {
        String prefix = body.pathPrefix();
        if (!http) {
            checks.that(prefix == null, "/path_prefix", "needs kind http");
            return;
        }
        checks.that(
                        prefix == null || isPrefix(prefix),
                        "/path_prefix",
                        "must be a path such as /api: up to 256 letters, digits and ._~@:+-, without empty, . or .. segments")
                .that(
                        isOff(body.proxyProtocol()),
                        "/proxy_protocol",
                        "does not apply to http routes, which pass the client's address in X-Forwarded-For")
                .that(
                        isOff(body.ipv4()),
                        "/ipv4",
                        "does not apply to http routes, which are always served on the edges' shared IPv4 addresses")
                .that(!Boolean.TRUE.equals(body.allowNoSni()), "/allow_no_sni", "does not apply to http routes");
    }

    /** Removes a trailing slash. Returns null for the prefix that matches every path. */
    static @Nullable String normalPrefix(@Nullable String prefix) {
        if (prefix == null || prefix.equals("/")) {
            return null;
        }
        return prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix;
    }

    private static boolean isPrefix(String prefix) {
        return !prefix.isEmpty()
                && prefix.length() <= 256
                && prefix.matches("(?:/(?!\\.\\.?(?:/|$))[A-Za-z0-9._~@:+-]+)*/?");
    }

    private static boolean isOff(@Nullable String value) {
        return value == null || value.equals("off");
    }
}
