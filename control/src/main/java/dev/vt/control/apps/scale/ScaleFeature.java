package dev.vt.control.apps.scale;

import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Registers the endpoints, events and view of scales and restarts. */
public final class ScaleFeature implements Feature {
    private final ScaleHandlers handlers;

    public ScaleFeature(
            Mutations mutations,
            Envs envs,
            DesiredReleases desired,
            Scales scales,
            Function<String, Set<String>> processesWithVolumes) {
        this.handlers = new ScaleHandlers(mutations, envs, desired, scales, processesWithVolumes);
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
        return List.of(new ScaleProjection());
    }
}
