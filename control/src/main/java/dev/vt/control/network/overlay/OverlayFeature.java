package dev.vt.control.network.overlay;

import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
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
    private final List<OverviewSource> overview;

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
        this.overview = List.of(OverviewSource.problems(
                "the network",
                Access.operator("cluster:read"),
                () -> watch.conditions().stream()
                        .map(condition -> ActiveProblem.warning(
                                condition.code(),
                                Subject.CLUSTER,
                                condition.detail(),
                                null,
                                "vt cluster overlay matrix"))
                        .toList()));
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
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
