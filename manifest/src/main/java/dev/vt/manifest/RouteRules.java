package dev.vt.manifest;

import static dev.vt.manifest.FindingCode.E_DUPLICATE;
import static dev.vt.manifest.FindingCode.E_HOSTNAME;
import static dev.vt.manifest.FindingCode.E_MISSING_KEY;
import static dev.vt.manifest.FindingCode.E_PROCESS_UNKNOWN;
import static dev.vt.manifest.FindingCode.E_ROUTE_PROXY_ACK;
import static dev.vt.manifest.FindingCode.E_VALUE;
import static dev.vt.manifest.FindingCode.W_NO_HEALTH;

import dev.vt.kernel.AddressBlock;
import dev.vt.manifest.toml.TomlNode;
import dev.vt.manifest.toml.TomlNode.Place;
import dev.vt.manifest.toml.TomlNode.Table;
import dev.vt.manifest.toml.TomlNode.Text;
import dev.vt.manifest.toml.TomlNode.Whole;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Validates the {@code routes} list: targets exist, hostnames are valid, and no two routes match the same connection.
 */
final class RouteRules {
    private static final Pattern DOT_SEGMENT = Pattern.compile("/\\.\\.?(?:/|$)");

    static final List<String> HTTP_KEYS =
            List.of("path_prefix", "strip_prefix", "sticky", "compress", "http2", "max_body", "allow", "redirect_from");

    private final Fields root;
    private final Map<String, Table> processes;
    private final Findings findings;

    /** By port: {@code *} for a raw route, which owns the port, or the hostnames of the others. */
    private final Map<Long, Map<String, Place>> taken = new HashMap<>();

    /** By {@code hostname:port}: the path prefixes of HTTP routes. */
    private final Map<String, Set<String>> prefixes = new HashMap<>();

    private final Set<Long> udpPorts = new HashSet<>();

    RouteRules(Fields root, Map<String, Table> processes, Findings findings) {
        this.root = root;
        this.processes = processes;
        this.findings = findings;
    }

    void check() {
        for (Fields route : root.elements("routes")) {
            target(route);
            if (isUdp(route)) {
                udp(route);
                continue;
            }
            String kind = route.text("kind").map(Text::value).orElse("");
            boolean raw = kind.equals("tcp_raw");
            boolean http = kind.equals("http");
            Optional<String> hostname = hostname(route, raw, http && !route.has("redirect_from"));
            if (http) {
                httpKeys(route);
            } else {
                refuseHttpKeys(route);
            }
            if (http && hostname.isPresent()) {
                takenPath(route, hostname.orElseThrow());
                route.texts("redirect_from")
                        .forEach(name -> normalized(name, false).ifPresent(other -> takenPath(route, other)));
            } else if (raw || hostname.isPresent()) {
                taken(route, raw ? "*" : hostname.orElseThrow());
            }
            if (!http
                    && route.text("proxy_protocol")
                            .map(Text::value)
                            .orElse("off")
                            .equals("v2")
                    && !route.isTrue("backend_expects_proxy_protocol")) {
                Place at = route.any("proxy_protocol").map(TomlNode::at).orElse(route.at());
                findings.add(
                        E_ROUTE_PROXY_ACK,
                        at,
                        "needs backend_expects_proxy_protocol = true: a process that does not expect the PROXY header reads it as data");
            }
        }
    }

    private void refuseHttpKeys(Fields route) {
        HTTP_KEYS.forEach(
                key -> route.any(key).ifPresent(value -> findings.add(E_VALUE, value.at(), "needs kind = \"http\"")));
    }

    static boolean isUdp(Fields route) {
        return route.text("kind").map(Text::value).orElse("").equals(Ports.UDP);
    }

    private void udp(Fields route) {
        refuseHttpKeys(route);
        checkUdpKeys(route, findings);
        if (!udpPorts.add(listenPort(route))) {
            findings.add(E_DUPLICATE, route.at(), "two routes for UDP port " + listenPort(route));
        }
    }

    static void checkUdpKeys(Fields route, Findings findings) {
        Consumer<TomlNode> refuse =
                value -> findings.add(E_VALUE, value.at(), "does not apply to udp routes; remove it");
        route.any("hostname").ifPresent(refuse);
        route.text("proxy_protocol")
                .filter(value -> !value.value().equals("off"))
                .ifPresent(refuse);
        route.any("allow_no_sni").filter(_ -> route.isTrue("allow_no_sni")).ifPresent(refuse);
        if (listenPort(route) == 443) {
            findings.add(E_VALUE, route.at(), "a udp route needs a listen_port other than 443");
        }
    }

    /** Removes the trailing slash; the prefix that matches every path becomes empty. */
    static String normalPrefix(String prefix) {
        return prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix;
    }

    private void httpKeys(Fields route) {
        route.text("path_prefix")
                .filter(prefix -> DOT_SEGMENT.matcher(prefix.value()).find())
                .ifPresent(prefix -> findings.add(E_VALUE, prefix.at(), "must not have . or .. as a segment"));
        boolean hasPrefix = !normalPrefix(
                        route.text("path_prefix").map(Text::value).orElse(""))
                .isEmpty();
        route.any("strip_prefix")
                .filter(value -> route.isTrue("strip_prefix") && !hasPrefix)
                .ifPresent(value -> findings.add(E_VALUE, value.at(), "needs a path_prefix, such as \"/api\""));
        checkAllowList(route, findings);
        route.text("proxy_protocol")
                .filter(value -> !value.value().equals("off"))
                .ifPresent(
                        value -> findings.add(
                                E_VALUE,
                                value.at(),
                                "does not apply to http routes, which pass the client's address in X-Forwarded-For; remove it"));
        route.text("ipv4")
                .filter(value -> !value.value().equals("off"))
                .ifPresent(
                        value -> findings.add(
                                E_VALUE,
                                value.at(),
                                "does not apply to http routes, which are always served on the edges' shared IPv4 addresses; remove it"));
        route.any("allow_no_sni")
                .filter(value -> route.isTrue("allow_no_sni"))
                .ifPresent(value -> findings.add(E_VALUE, value.at(), "does not apply to http routes; remove it"));
    }

    /** HTTP routes share a hostname and port if their prefixes differ. */
    private void takenPath(Fields route, String hostname) {
        String prefix = normalPrefix(route.text("path_prefix").map(Text::value).orElse(""));
        Set<String> used = prefixes.computeIfAbsent(hostname + ":" + listenPort(route), key -> new HashSet<>());
        if (used.isEmpty()) {
            taken(route, hostname);
        }
        if (!used.add(prefix)) {
            findings.add(
                    E_DUPLICATE, route.at(), "two routes for " + hostname + prefix + " on port " + listenPort(route));
        }
    }

    static long listenPort(Fields route) {
        return route.whole("listen_port").map(Whole::value).orElse(443L);
    }

    private void target(Fields route) {
        Text name = route.text("process").orElse(null);
        if (name == null) {
            return;
        }
        Table process = processes.get(name.value());
        if (process == null) {
            findings.add(E_PROCESS_UNKNOWN, name.at(), "no process has this name", name.value(), processes.keySet());
            return;
        }
        route.any("port").ifPresent(port -> {
            if (RuleCheck.isDeclared(port, isUdp(route), new Fields(process), "process " + name.value(), findings)
                    && !isUdp(route)
                    && !process.entries().containsKey("health")) {
                findings.add(
                        W_NO_HEALTH,
                        port.at(),
                        "process " + name.value()
                                + " has no health check: it counts as ready once its ports accept connections");
            }
        });
    }

    private Optional<String> hostname(Fields route, boolean raw, boolean mayBeWildcard) {
        if (!route.has("hostname") && !raw) {
            findings.add(
                    E_MISSING_KEY,
                    new Place(
                            route.at().child("hostname"),
                            route.at().line(),
                            route.at().column()),
                    "hostname is required unless kind = \"tcp_raw\"");
        }
        return route.text("hostname").flatMap(given -> normalized(given, mayBeWildcard));
    }

    private Optional<String> normalized(Text given, boolean mayBeWildcard) {
        Optional<String> normal =
                mayBeWildcard ? Hostnames.normalizeOrWildcard(given.value()) : Hostnames.normalize(given.value());
        if (normal.isEmpty()) {
            findings.add(
                    E_HOSTNAME,
                    given.at(),
                    given.value().contains("*")
                            ? "a wildcard has the form *.example.com, and needs kind = \"http\" without redirect_from"
                            : "must be a DNS name of at least two labels");
        }
        return normal;
    }

    private void taken(Fields route, String name) {
        long port = listenPort(route);
        Map<String, Place> names = taken.computeIfAbsent(port, p -> new HashMap<>());
        boolean clash = names.containsKey(name) || names.containsKey("*") || (name.equals("*") && !names.isEmpty());
        if (clash) {
            findings.add(
                    E_DUPLICATE,
                    route.at(),
                    name.equals("*") || names.containsKey("*")
                            ? "port " + port + " is used by another route, and a tcp_raw route cannot share its port"
                            : "two routes for " + name + " on port " + port);
        } else {
            names.put(name, route.at());
        }
    }

    static void checkAllowList(Fields route, Findings findings) {
        route.texts("allow").stream()
                .filter(entry -> !AddressBlock.isValid(entry.value()))
                .forEach(entry -> findings.add(
                        E_VALUE,
                        entry.at(),
                        "must be an address or a CIDR block, such as 192.0.2.0/24 or 2001:db8::/32"));
    }
}
