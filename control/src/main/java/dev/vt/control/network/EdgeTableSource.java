package dev.vt.control.network;

import dev.vt.api.edge.EdgeTable;
import dev.vt.control.cluster.config.ConfigWatch;
import dev.vt.control.cluster.config.section.EdgeSection;
import dev.vt.control.compute.instance.Backends;
import dev.vt.control.compute.instance.SleepPools;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.network.ipv4.Ipv4Addresses;
import dev.vt.control.network.route.HttpOptions;
import dev.vt.control.network.route.Route;
import dev.vt.control.network.route.RouteBackends;
import dev.vt.control.network.route.Routes;
import dev.vt.control.transport.machineapi.Sources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Supplies the routing table of the edges: routes, backends and settings, read in one transaction. */
record EdgeTableSource(StateReader state, SleepPools sleepPools) implements Sources.RouteBackends {
    @Override
    public Sources.EdgeContent current() {
        return state.read(handle -> {
            EdgeSection edge = ConfigWatch.asOf(handle).edge();
            return new Sources.EdgeContent(settings(edge), routes(handle, edge));
        });
    }

    /** Leaves out routes whose hostname is not verified yet. */
    private List<EdgeTable.Route> routes(Handle handle, EdgeSection edge) {
        Map<String, List<Backends.Backend>> backends = RouteBackends.byRoute(handle);
        Set<String> sleepers = sleepPools.instanceIds(handle);
        Map<String, String> ipv4 = Ipv4Addresses.byEnv(handle);
        RegionBlocks regions = new RegionBlocks(Nodes.all(handle));
        List<EdgeTable.Route> routes = new ArrayList<>();
        Routes.served(handle)
                .forEach(route -> routes.add(route(
                                route,
                                ipv4.get(Objects.requireNonNull(route.row().envId())),
                                backends.getOrDefault(route.id(), List.of()),
                                sleepers,
                                regions)
                        .withSharedIpv4(route.usesSharedIpv4(edge.sharedPorts()))));
        // The order that edges use, independent of the database collation.
        routes.sort(Comparator.comparing(EdgeTable.Route::routeId));
        return routes;
    }

    private static EdgeTable.Settings settings(EdgeSection edge) {
        return new EdgeTable.Settings(
                millis(edge.sniffTimeout()),
                Math.toIntExact(edge.maxSniff().bytes()),
                millis(edge.connectTimeout()),
                edge.connectRetries(),
                millis(edge.connectWithin()),
                edge.ejectFailures(),
                seconds(edge.ejectFor()),
                seconds(edge.ejectMax()),
                seconds(edge.staleAfter()),
                seconds(edge.tlsIdle()),
                seconds(edge.halfClosedIdle()),
                edge.maxConnections(),
                edge.maxConnectionsPerRoute(),
                edge.maxConnectionsPerClient(),
                edge.newConnectionsPerClient(),
                seconds(edge.drain()),
                edge.httpPort(),
                edge.trustedProxies().isEmpty() ? null : edge.trustedProxies());
    }

    private static int millis(Duration time) {
        return Math.toIntExact(time.toMillis());
    }

    private static int seconds(Duration time) {
        return Math.toIntExact(time.toSeconds());
    }

    private static EdgeTable.Route route(
            Route route,
            @Nullable String ipv4,
            List<Backends.Backend> backends,
            Set<String> sleepers,
            RegionBlocks regions) {
        HttpOptions options = route.definition().options();
        return new EdgeTable.Route(
                route.id(),
                Objects.requireNonNull(route.row().orgId()),
                Objects.requireNonNull(route.row().envId()),
                route.definition().kind(),
                route.definition().hostname(),
                route.definition().listenPort(),
                route.definition().proxyProtocol(),
                route.definition().proxyTlvs(),
                route.definition().allowNoSni(),
                route.definition().balance(),
                route.definition().maxConnections() == 0
                        ? null
                        : route.definition().maxConnections(),
                route.definition().terminateOnDelete() ? true : null,
                route.definition().ipv4().equals("off") ? null : ipv4,
                route.definition().pathPrefix(),
                options == null ? null : options.forEdges(),
                backends.stream()
                        .map(backend -> new EdgeTable.Backend(
                                backend.instanceId(),
                                backend.address(),
                                backend.port(),
                                sleepers.contains(backend.instanceId()),
                                regions.of(backend.address())))
                        .toList());
    }
}
