package dev.vt.control.network.overlay;

import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.compute.placement.Instances;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/** Registers the overlay's diagnostic endpoints, and the events, view and reconciler of relays. */
public final class OverlayFeature implements Feature {
    private final OverlayHandlers handlers;
    private final RelayReconciler relays;

    public OverlayFeature(
            StateReader state,
            SystemMutations system,
            Nodes nodes,
            Heartbeats heartbeats,
            Instances instances,
            NodeNetworks networks,
            NetworkWatch watch,
            Supplier<NetworkSection> config,
            Clock clock) {
        this.handlers = new OverlayHandlers(state, nodes, heartbeats, instances, networks, watch);
        this.relays = new RelayReconciler(state, nodes, heartbeats, system, config, clock);
    }

    @Override
    public String name() {
        return "overlay";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(OverlayFeature.class, "overlay_relay.events.json");
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new OverlayRelayProjection());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(relays);
    }
}
