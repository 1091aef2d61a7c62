package dev.vt.control.apps.scale;

import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Registers the endpoints, events and views of scales and restarts, and the autoscaler. */
public final class ScaleFeature implements Feature {
    private final ScaleHandlers handlers;
    private final Autoscaler autoscaler;

    public ScaleFeature(
            ServerContext context,
            Envs envs,
            DesiredReleases desired,
            Scales scales,
            ProcessLoad.Source loads,
            Function<String, Set<String>> processesWithVolumes) {
        this.handlers = new ScaleHandlers(context.mutations(), envs, desired, scales, loads, processesWithVolumes);
        this.autoscaler = new Autoscaler(context, desired, scales, loads);
    }

    @Override
    public String name() {
        return "scale";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        ScaleEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new ScaleProjection(), new AutoscaleProjection());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(autoscaler);
    }
}
