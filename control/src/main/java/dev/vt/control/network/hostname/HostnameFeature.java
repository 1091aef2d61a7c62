package dev.vt.control.network.hostname;

import dev.vt.control.apps.env.Envs;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.route.Routes;
import dev.vt.eventlog.EventSchemas;
import java.time.Clock;
import java.util.List;

/** Registers hostname reservations and hostname verification. */
public final class HostnameFeature implements Feature {
    private final ReservationHandlers handlers;
    private final HostnameProver prover;

    public HostnameFeature(
            Mutations mutations, SystemMutations system, Routes routes, Envs envs, TxtRecords dns, Clock clock) {
        this.handlers = new ReservationHandlers(mutations, routes, clock);
        this.prover = new HostnameProver(routes, envs, dns, system, clock);
    }

    @Override
    public String name() {
        return "hostname";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(HostnameFeature.class, "hostname.events.json");
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(prover);
    }
}
