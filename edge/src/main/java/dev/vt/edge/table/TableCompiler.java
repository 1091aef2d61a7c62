package dev.vt.edge.table;

import dev.vt.api.edge.EdgeTable;
import dev.vt.edge.proxy.ProxyTlv;
import dev.vt.kernel.Hostname;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Validates a table from a server and compiles it for look-ups. Only routes that differ from the last valid table are
 * processed, because a deploy changes one route in ten thousand and compiling competes with connections for CPU. Used
 * by one thread.
 */
public final class TableCompiler {
    /** The value of {@code kind} for HTTP routes in a server's table. */
    public static final String HTTP = "http";

    private final String edgeId;
    private final String clusterId;
    private final LiveState live = new LiveState();

    /** The routes of the last valid table, in order. */
    private List<EdgeTable.Route> sources = List.of();

    private final Map<String, Known> known = new HashMap<>();
    private Map<Endpoint, PortTable> endpoints = Map.of();
    private HttpRoutes http = HttpRoutes.NONE;
    /** The number of routes that terminate their connections when deleted. */
    private long ending;

    public TableCompiler(String edgeId, String clusterId) {
        this.edgeId = edgeId;
        this.clusterId = clusterId;
    }

    private record Known(EdgeTable.Route source, Route route, List<Endpoint> endpoints) {}

    /**
     * @throws InvalidTableException naming the first problem; the next table is then compared with the last valid one
     */
    public RoutingTable compile(EdgeTable table) {
        if (!table.clusterId().equals(clusterId)) {
            throw new InvalidTableException("table belongs to another cluster");
        }
        EdgeTable.Settings settings = table.settings();
        if (settings != null) {
            SettingsCheck.check(settings);
        }
        AddressList trusted = AddressList.parse("trusted_proxies", settings == null ? null : settings.trustedProxies());
        try {
            Changes changes = changes(table.routes());
            HttpRoutes changedHttp = http.with(httpRoutes(changes.removed()), httpRoutes(changes.added()));
            endpoints = changed(endpoints, changes);
            http = changedHttp;
            changes.added().forEach(each -> {
                known.put(each.route().id(), each);
                live.retain(each.route());
            });
            changes.removed().forEach(each -> {
                known.remove(each.route().id(), each);
                live.release(each.route());
            });
            ending += count(changes.added()) - count(changes.removed());
            sources = table.routes();
        } catch (InvalidTableException e) {
            live.removeUnreferenced();
            throw e;
        }
        return new RoutingTable(
                clusterId,
                table.revision(),
                settings,
                trusted,
                Boolean.TRUE.equals(table.withdrawn()),
                Boolean.TRUE.equals(table.draining()),
                ending > 0,
                HttpEndpoints.add(endpoints, http, RoutingTable.plainPort(settings)),
                http,
                Objects.requireNonNullElse(table.region(), ""),
                live.locate(table.region()));
    }

    private static List<Route> httpRoutes(List<Known> routes) {
        return routes.stream()
                .map(Known::route)
                .filter(route -> route.kind() == Route.Kind.HTTP)
                .toList();
    }

    private static long count(List<Known> routes) {
        return routes.stream().filter(each -> each.route().terminateOnDelete()).count();
    }

    /** Returns the number of route and backend states that are retained for the next table. */
    int remembered() {
        return live.size();
    }

    /** The routes removed and added between two tables. A modified route appears in both lists. */
    private record Changes(List<Known> removed, List<Known> added) {}

    private Changes changes(List<EdgeTable.Route> routes) {
        int shorter = Math.min(sources.size(), routes.size());
        int start = 0;
        while (start < shorter && sources.get(start).equals(routes.get(start))) {
            start++;
        }
        int end = 0;
        while (end < shorter - start
                && sources.get(sources.size() - 1 - end).equals(routes.get(routes.size() - 1 - end))) {
            end++;
        }
        Map<String, Known> leaving = new HashMap<>();
        for (EdgeTable.Route source : sources.subList(start, sources.size() - end)) {
            leaving.put(source.routeId(), Objects.requireNonNull(known.get(source.routeId())));
        }
        List<Known> removed = new ArrayList<>();
        Map<String, Known> added = new LinkedHashMap<>();
        for (EdgeTable.Route source : routes.subList(start, routes.size() - end)) {
            String id = source.routeId();
            Known before = leaving.remove(id);
            if (before != null && before.source().equals(source)) {
                continue;
            }
            if (before != null) {
                removed.add(before);
            } else if (known.containsKey(id)) {
                throw twice(id);
            }
            if (added.put(id, new Known(source, route(source), endpoints(source))) != null) {
                throw twice(id);
            }
        }
        removed.addAll(leaving.values());
        return new Changes(removed, List.copyOf(added.values()));
    }

    private static InvalidTableException twice(String routeId) {
        return new InvalidTableException("route " + routeId + " appears twice");
    }

    private static Map<Endpoint, PortTable> changed(Map<Endpoint, PortTable> before, Changes changes) {
        Map<Endpoint, RouteNames.Edit> touched = new HashMap<>();
        Function<Endpoint, RouteNames.Edit> names = endpoint -> touched.computeIfAbsent(endpoint, absent -> {
            PortTable port = before.get(endpoint);
            return (port == null ? RouteNames.NONE : port.byName()).edit();
        });
        for (Known each : changes.removed()) {
            each.endpoints()
                    .forEach(endpoint ->
                            names.apply(endpoint).remove(each.route().hostname()));
        }
        for (Known each : changes.added()) {
            for (Endpoint endpoint : each.endpoints()) {
                Route other = names.apply(endpoint).put(each.route().hostname(), each.route());
                if (other != null) {
                    throw other.hostname().isEmpty()
                            ? shared(endpoint)
                            : new InvalidTableException(
                                    "hostname " + other.hostname() + " appears twice on port " + endpoint);
                }
            }
        }
        Map<Endpoint, PortTable> after = new HashMap<>(before);
        touched.forEach((endpoint, edit) -> {
            RouteNames routes = edit.done();
            if (routes.size() == 0) {
                after.remove(endpoint);
            } else {
                after.put(endpoint, portTable(endpoint, routes));
            }
        });
        return Map.copyOf(after);
    }

    private static InvalidTableException shared(Endpoint endpoint) {
        return new InvalidTableException("port " + endpoint + " of a raw route is shared");
    }

    private static PortTable portTable(Endpoint endpoint, RouteNames byName) {
        Route first = byName.routes().findFirst().orElseThrow();
        if (byName.size() > 1 && byName.get("") != null) {
            throw shared(endpoint);
        }
        if (first.kind() == Route.Kind.TCP_RAW) {
            return new PortTable.Tcp(endpoint.port(), first);
        }
        if (first.kind() == Route.Kind.UDP) {
            return new PortTable.Udp(endpoint.port(), first, byName);
        }
        boolean takesAll = byName.size() == 1 && first.allowNoSni();
        return new PortTable.Tls(endpoint.port(), byName, takesAll ? Optional.of(first) : Optional.empty());
    }

    /** Returns the endpoints of an L4 route. */
    private static List<Endpoint> endpoints(EdgeTable.Route source) {
        if (source.kind().equals(HTTP)) {
            return List.of();
        }
        List<Endpoint> all = new ArrayList<>(List.of(Endpoint.shared(source.listenPort())));
        if (source.sharedIpv4()) {
            all.add(Endpoint.sharedIpv4(source.listenPort()));
        }
        if (source.ipv4() instanceof String ipv4) {
            if (!(literal(ipv4) instanceof Inet4Address address) || address.isAnyLocalAddress()) {
                throw invalid(source, "ipv4");
            }
            all.add(new Endpoint(source.listenPort(), ipv4));
        }
        if (source.kind().equals(EdgeTable.Route.UDP)) {
            all.replaceAll(Endpoint::overUdp);
        }
        return List.copyOf(all);
    }

    private Route route(EdgeTable.Route route) {
        Route.Kind kind = switch (route.kind()) {
            case "tls_passthrough" -> Route.Kind.TLS_PASSTHROUGH;
            case "tcp_raw" -> Route.Kind.TCP_RAW;
            case EdgeTable.Route.UDP -> Route.Kind.UDP;
            case HTTP -> Route.Kind.HTTP;
            default -> throw invalid(route, "kind");
        };
        if (route.listenPort() < 1 || route.listenPort() > 65535) {
            throw invalid(route, "port");
        }
        boolean proxyV2 = switch (route.proxyProtocol()) {
            case "off" -> false;
            case "v2" -> true;
            default -> throw invalid(route, "proxy_protocol");
        };
        if (proxyV2 && (kind == Route.Kind.HTTP || kind == Route.Kind.UDP)) {
            throw invalid(route, "proxy_protocol");
        }
        Set<ProxyTlv> tlvs = EnumSet.noneOf(ProxyTlv.class);
        for (String word : route.proxyTlvs()) {
            tlvs.add(ProxyTlv.of(word).orElseThrow(() -> invalid(route, "proxy_tlvs")));
        }
        Route.Balance balance = switch (route.balance()) {
            case "round_robin" -> Route.Balance.ROUND_ROBIN;
            case "least_connections" -> Route.Balance.LEAST_CONNECTIONS;
            default -> throw invalid(route, "balance");
        };
        List<Backend> backends = new ArrayList<>();
        for (EdgeTable.Backend backend : route.backends()) {
            InetSocketAddress address = address(route, backend);
            backends.add(new Backend(
                    backend.instanceId(),
                    address,
                    live.backend(address),
                    backend.sleeps(),
                    live.region(backend.region())));
        }
        backends.sort(Comparator.comparing(Backend::instanceId));
        return new Route(
                route.routeId(),
                route.orgId(),
                route.envId(),
                kind,
                hostname(route, kind),
                pathPrefix(route, kind),
                HttpOptions.compile(route.routeId(), route.options()),
                route.listenPort(),
                proxyV2,
                tlvs,
                route.allowNoSni(),
                balance,
                maxConnections(route),
                Boolean.TRUE.equals(route.terminateOnDelete()),
                (edgeId + "/" + route.routeId()).hashCode() & 0xffff,
                backends,
                RegionalBackends.of(backends),
                live.route(route.routeId()));
    }

    private static int maxConnections(EdgeTable.Route route) {
        Integer limit = route.maxConnections();
        if (limit != null && limit < 1) {
            throw invalid(route, "max_connections");
        }
        return limit == null ? Integer.MAX_VALUE : limit;
    }

    /** Servers send normalized names; any other name could never match. */
    private static String hostname(EdgeTable.Route route, Route.Kind kind) {
        @Nullable String name = route.hostname();
        if (kind == Route.Kind.TCP_RAW || kind == Route.Kind.UDP) {
            return "";
        }
        String domain = name != null && kind == Route.Kind.HTTP ? Hostname.withoutWildcard(name) : name;
        if (name == null || domain == null || !Hostname.normalize(domain).equals(Optional.of(domain))) {
            throw invalid(route, "hostname");
        }
        return name;
    }

    private static String pathPrefix(EdgeTable.Route route, Route.Kind kind) {
        String prefix = route.pathPrefix();
        if (prefix == null) {
            return "";
        }
        if (kind != Route.Kind.HTTP || !prefix.startsWith("/")) {
            throw invalid(route, "path_prefix");
        }
        return prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix;
    }

    private static InetSocketAddress address(EdgeTable.Route route, EdgeTable.Backend backend) {
        if (backend.port() < 1 || backend.port() > 65535) {
            throw invalid(route, "backend port");
        }
        try {
            return new InetSocketAddress(InetAddress.ofLiteral(backend.address()), backend.port());
        } catch (IllegalArgumentException e) {
            throw invalid(route, "backend address");
        }
    }

    private static @Nullable InetAddress literal(String text) {
        try {
            return InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static InvalidTableException invalid(EdgeTable.Route route, String field) {
        return new InvalidTableException("route " + route.routeId() + " has an invalid " + field);
    }
}
