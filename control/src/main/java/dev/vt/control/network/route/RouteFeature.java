package dev.vt.control.network.route;

import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;

/** Registers the noun. */
public final class RouteFeature implements Feature {
    private final RouteHandlers handlers;

    public RouteFeature(
            Mutations mutations,
            StateReader state,
            Envs envs,
            Routes routes,
            DesiredReleases desired,
            RouteCertificates certificates) {
        this.handlers = new RouteHandlers(mutations, state, envs, routes, desired, certificates);
    }

    @Override
    public String name() {
        return "route";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(RouteFeature.class, "route.events.json")
                .upcast(RouteEventCodec.CREATED, 1, payload -> payload);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new RouteProjection());
    }
}
