package dev.vt.control.network.route;

import dev.vt.control.network.route.RouteDefinition.Target;
import dev.vt.manifest.EffectiveManifest.RouteSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Plans the changes that turn the routes of earlier deploys into those of a manifest. A pure function. */
public final class RoutePlanner {
    private RoutePlanner() {}

    /**
     * @param managed the live routes that deploys created in the environment
     * @param wanted the routes of the manifest
     * @return deletions, updates and creations, each sorted by name. Deletions come first so that the same batch can
     *     claim what they release
     */
    public static List<RouteAction> plan(List<Route> managed, List<RouteSpec> wanted) {
        Map<String, Route> old = new LinkedHashMap<>();
        managed.forEach(route -> old.put(identity(route.definition()), route));
        List<RouteAction> changes = new ArrayList<>();
        List<RouteAction> creations = new ArrayList<>();
        wanted.stream()
                .map(RoutePlanner::definition)
                .sorted((a, b) -> a.name().compareTo(b.name()))
                .forEach(definition -> {
                    Route existing = old.remove(identity(definition));
                    if (existing == null) {
                        creations.add(new RouteAction.Create(definition));
                    } else {
                        RouteDefinition kept = withApiSettings(existing.definition(), definition);
                        if (!kept.equals(existing.definition())) {
                            changes.add(new RouteAction.Update(existing, kept));
                        }
                    }
                });
        List<RouteAction> all = new ArrayList<>();
        old.values().stream()
                .sorted((a, b) -> a.definition().name().compareTo(b.definition().name()))
                .forEach(route -> all.add(new RouteAction.Delete(route)));
        all.addAll(changes);
        all.addAll(creations);
        return all;
    }

    /** Returns the immutable part of a route. A change to it replaces the route. */
    private static String identity(RouteDefinition route) {
        return route.kind() + " " + route.hostname() + " " + route.name();
    }

    /**
     * Keeps the settings that a manifest cannot express: TLVs, balancing, the connection limit and terminate_on_delete.
     */
    private static RouteDefinition withApiSettings(RouteDefinition old, RouteDefinition wanted) {
        return new RouteDefinition(
                wanted.kind(),
                wanted.hostname(),
                wanted.listenPort(),
                wanted.target(),
                wanted.proxyProtocol(),
                wanted.backendExpectsProxyProtocol(),
                old.proxyTlvs(),
                wanted.ipv4(),
                wanted.allowNoSni(),
                old.balance(),
                old.maxConnections(),
                old.terminateOnDelete(),
                old.managedBy(),
                old.pathPrefix());
    }

    private static RouteDefinition definition(RouteSpec spec) {
        return new RouteDefinition(
                spec.kind(),
                spec.hostname(),
                spec.listenPort(),
                new Target(spec.process(), spec.port()),
                spec.proxyProtocol(),
                spec.backendExpectsProxyProtocol(),
                RouteDefinition.DEFAULT_TLVS,
                spec.ipv4(),
                spec.allowNoSni(),
                "round_robin",
                0,
                false,
                RouteDefinition.MANIFEST,
                spec.pathPrefix());
    }
}
