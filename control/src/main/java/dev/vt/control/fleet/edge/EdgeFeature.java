package dev.vt.control.fleet.edge;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.time.Clock;
import java.util.List;

/** Registers the endpoints, events, view and reconciler of edges. */
public final class EdgeFeature implements Feature {
    private final EdgeHandlers handlers;
    private final EdgeMonitor monitor;
    private final List<OverviewSource> overview;

    public EdgeFeature(Mutations mutations, StateReader state, Edges edges, EdgePresence presence, Clock clock) {
        this.handlers = new EdgeHandlers(mutations, state, edges, presence, clock);
        this.monitor = new EdgeMonitor(edges, clock);
        this.overview = new EdgeOverview(edges, presence).sources();
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
    }

    @Override
    public String name() {
        return "edge";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(monitor);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new EdgeProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        EdgeEvent.CODEC.register(schemas);
    }
}
