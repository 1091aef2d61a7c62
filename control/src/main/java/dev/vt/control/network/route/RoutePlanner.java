package dev.vt.control.network.route;

import dev.vt.control.network.route.RouteDefinition.Target;
import dev.vt.manifest.EffectiveManifest.RouteSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
        return plan(managed, wanted, UnaryOperator.identity());
    }

    /** @param adjust applied last to each wanted route */
    static List<RouteAction> plan(List<Route> managed, List<RouteSpec> wanted, UnaryOperator<RouteDefinition> adjust) {
        Map<String, Route> old = new LinkedHashMap<>();
        managed.forEach(route -> old.put(identity(route.definition()), route));
        List<RouteAction> changes = new ArrayList<>();
        List<RouteAction> creations = new ArrayList<>();
        wanted.stream()
                .flatMap(RoutePlanner::definitions)
                .sorted((a, b) -> a.name().compareTo(b.name()))
                .forEach(definition -> {
                    Route existing = old.remove(identity(definition));
                    if (existing == null) {
                        creations.add(new RouteAction.Create(adjust.apply(definition)));
                    } else {
                        RouteDefinition kept = adjust.apply(withApiSettings(existing.definition(), definition));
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
     * Keeps the settings that a manifest cannot express: TLVs, balancing, the connection limit, terminate_on_delete,
     * the password, noindex and the maintenance page.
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
                old.pathPrefix(),
                wanted.optionsOrNone().withSwitchesOf(old.optionsOrNone()));
    }

    /** Returns the route, and one for each hostname that redirects to it. */
    private static Stream<RouteDefinition> definitions(RouteSpec spec) {
        RouteDefinition route = definition(
                spec,
                spec.hostname(),
                new HttpOptions(
                        Boolean.TRUE.equals(spec.stripPrefix()),
                        Boolean.TRUE.equals(spec.sticky()),
                        Boolean.TRUE.equals(spec.compress()),
                        Boolean.TRUE.equals(spec.http2()),
                        Objects.requireNonNullElse(spec.maxBodyBytes(), 0L),
                        Objects.requireNonNullElse(spec.allow(), List.of()),
                        "",
                        "",
                        "",
                        false));
        HttpOptions redirect = new HttpOptions(false, false, false, false, 0, List.of(), "", route.origin(), "", false);
        List<String> others = Objects.requireNonNullElse(spec.redirectFrom(), List.of());
        return Stream.concat(Stream.of(route), others.stream().map(hostname -> definition(spec, hostname, redirect)));
    }

    private static RouteDefinition definition(RouteSpec spec, @Nullable String hostname, HttpOptions options) {
        return new RouteDefinition(
                spec.kind(),
                hostname,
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
                spec.pathPrefix(),
                options);
    }
}
