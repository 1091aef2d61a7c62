package dev.vt.control.compute.vmnetwork;

import dev.vt.control.compute.vm.Vms;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.function.Supplier;

/** Registers VM networks. */
public final class NetworkFeature implements Feature {
    private final NetworkHandlers handlers;

    /** @param clusterPrefix the overlay prefix, which no network may overlap */
    public NetworkFeature(Mutations mutations, StateReader state, Vms vms, Supplier<String> clusterPrefix) {
        this.handlers = new NetworkHandlers(mutations, state, new VmNetworks(state), vms, clusterPrefix);
    }

    @Override
    public String name() {
        return "network";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(NetworkFeature.class, "network.events.json")
                .upcast(NetworkEvent.CREATED, 1, payload -> payload)
                .upcast(NetworkEvent.UPDATED, 1, payload -> payload);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new NetworkProjection());
    }
}
