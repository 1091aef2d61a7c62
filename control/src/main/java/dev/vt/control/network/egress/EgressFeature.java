package dev.vt.control.network.egress;

import dev.vt.control.apps.env.Envs;
import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.function.Supplier;

/** Registers the endpoints, event and view of egress rules. */
public final class EgressFeature implements Feature {
    private final EgressHandlers handlers;

    public EgressFeature(
            Mutations mutations, StateReader state, Envs envs, EgressTraffic traffic, Supplier<NetworkSection> config) {
        this.handlers = new EgressHandlers(mutations, state, envs, traffic, config);
    }

    @Override
    public String name() {
        return "egress";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(EgressFeature.class, "egress.events.json");
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new EgressProjection());
    }
}
