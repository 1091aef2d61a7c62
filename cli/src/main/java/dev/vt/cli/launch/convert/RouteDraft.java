package dev.vt.cli.launch.convert;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A route of the manifest, before the app's hostname is known.
 *
 * @param hostname empty for that of the app
 * @param prefix empty for all paths
 */
record RouteDraft(Kind kind, ProcessDraft process, int port, int listenPort, String hostname, String prefix) {
    enum Kind {
        HTTP,
        TLS_PASSTHROUGH,
        TCP_RAW,
        UDP
    }

    static RouteDraft https(ProcessDraft process, int port) {
        return new RouteDraft(Kind.HTTP, process, port, 443, "", "");
    }

    private boolean named() {
        return kind == Kind.HTTP || kind == Kind.TLS_PASSTHROUGH;
    }

    boolean usesAppHostname() {
        return named() && hostname.isEmpty();
    }

    boolean conflictsWith(RouteDraft other) {
        if (listenPort != other.listenPort || (kind == Kind.UDP) != (other.kind == Kind.UDP)) {
            return false;
        }
        return !named()
                || !other.named()
                || (hostname.equals(other.hostname) && (kind != other.kind || prefix.equals(other.prefix)));
    }

    /** @param appHostname null to give each route that needs it a TCP port of its own */
    static List<RouteDraft> resolve(List<RouteDraft> routes, @Nullable String appHostname) {
        Set<Integer> taken = new HashSet<>();
        routes.forEach(route -> taken.add(route.listenPort));
        Set<RouteDraft> resolved = new LinkedHashSet<>();
        for (RouteDraft route : routes) {
            if (!route.usesAppHostname()) {
                resolved.add(route);
            } else if (appHostname != null) {
                resolved.add(new RouteDraft(
                        route.kind, route.process, route.port, route.listenPort, appHostname, route.prefix));
            } else {
                int listen = route.listenPort;
                if (listen == 80 || listen == 443) {
                    listen = route.port >= 1024 ? route.port : route.kind == Kind.HTTP ? 8080 : 8443;
                    while (!taken.add(listen)) {
                        listen++;
                    }
                }
                resolved.add(new RouteDraft(Kind.TCP_RAW, route.process, route.port, listen, "", ""));
            }
        }
        return List.copyOf(resolved);
    }

    String render() {
        return new TomlTable()
                .set("process", process.name)
                .set("port", port)
                .set("hostname", Optional.of(hostname).filter(_ -> named()))
                .set("path_prefix", Optional.of(prefix).filter(_ -> !prefix.isEmpty()))
                .set("listen_port", Optional.of(listenPort).filter(_ -> listenPort != 443 || !named()))
                .set("kind", kind.name().toLowerCase(Locale.ROOT))
                .render("[[routes]]");
    }

    String describe() {
        String address = hostname + (listenPort == 80 || listenPort == 443 ? "" : ":" + listenPort) + prefix;
        String from = switch (kind) {
            case HTTP -> (listenPort == 80 ? "http://" : "https://") + address;
            case TLS_PASSTHROUGH -> "TLS for " + address;
            case TCP_RAW -> "TCP port " + listenPort;
            case UDP -> "UDP port " + listenPort;
        };
        return from + " to " + process.name + ":" + port;
    }
}
