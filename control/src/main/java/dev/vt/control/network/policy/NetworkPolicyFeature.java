package dev.vt.control.network.policy;

import dev.vt.control.apps.env.Envs;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;

/** Registers the noun. */
public final class NetworkPolicyFeature implements Feature {
    private final NetworkPolicyHandlers handlers;

    public NetworkPolicyFeature(Mutations mutations, StateReader state, Envs envs) {
        this.handlers = new NetworkPolicyHandlers(mutations, state, envs, new NetworkPolicies(state));
    }

    @Override
    public String name() {
        return "network_policy";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(NetworkPolicyFeature.class, "network_policy.events.json");
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new NetworkPolicyProjection());
    }
}
