package dev.vt.control.network.ipv4;

import dev.vt.control.apps.env.Envs;
import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Registers the endpoints, events and view of IPv4 addresses. */
public final class Ipv4Feature implements Feature {
    private final Ipv4Handlers handlers;

    /** @param dependentRoutes returns the names of the routes that require an environment's address, given its id */
    public Ipv4Feature(
            Mutations mutations,
            Envs envs,
            Ipv4Addresses addresses,
            Function<String, List<String>> dependentRoutes,
            Supplier<NetworkSection> config) {
        this.handlers = new Ipv4Handlers(mutations, envs, addresses, dependentRoutes, config);
    }

    @Override
    public String name() {
        return "ipv4";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(Ipv4Feature.class, "ipv4.events.json");
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new Ipv4Projection());
    }
}
