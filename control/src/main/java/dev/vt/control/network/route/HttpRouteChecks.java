package dev.vt.control.network.route;

import dev.vt.control.framework.http.Checks;
import dev.vt.kernel.AddressBlock;
import dev.vt.kernel.Hostname;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the parts of a request that differ between HTTP routes and other kinds. */
final class HttpRouteChecks {
    private static final Pattern ORIGIN = Pattern.compile("https://([a-z0-9.-]+)(?::([1-9][0-9]{0,4}))?");

    private HttpRouteChecks() {}

    /** Refuses settings that the kind of route would ignore. */
    static void check(Checks checks, boolean http, RouteRequest body) {
        String prefix = body.pathPrefix();
        if (!http) {
            checks.that(prefix == null, "/path_prefix", "needs kind http")
                    .that(body.options() == null, "/options", "needs kind http");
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

    /** Checks the options of a route after a request is applied to it. */
    static void checkOptions(RouteDefinition route) {
        HttpOptions options = route.optionsOrNone();
        String redirect = options.redirectTo();
        new Checks()
                .that(
                        !options.stripPrefix() || route.pathPrefix() != null,
                        "/options/strip_prefix",
                        "needs a route with a path prefix")
                .that(
                        options.allow().stream().allMatch(AddressBlock::isValid),
                        "/options/allow",
                        "must be addresses or CIDR blocks, such as 192.0.2.0/24 or 2001:db8::/32")
                .that(
                        redirect.isEmpty() || isOrigin(redirect),
                        "/options/redirect_to",
                        "must be an https URL in lower case and without a path, such as https://example.com")
                .that(
                        !redirect.replaceFirst(":443$", "").equals(route.origin()) || options.stripPrefix(),
                        "/options/redirect_to",
                        "must not be the route's own address")
                .done();
    }

    private static boolean isOrigin(String url) {
        Matcher origin = ORIGIN.matcher(url);
        return origin.matches()
                && Hostname.normalize(origin.group(1)).isPresent()
                && (origin.group(2) == null || Integer.parseInt(origin.group(2)) <= 65_535);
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
