package dev.vt.control.apps.release;

import dev.vt.control.apps.app.Apps;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;

/** Registers the endpoints, events and view of releases. */
public final class ReleaseFeature implements Feature {
    private final ReleaseHandlers handlers;

    public ReleaseFeature(Mutations mutations, StateReader state, Releases releases, Apps apps, ImageLookup images) {
        this.handlers = new ReleaseHandlers(mutations, state, releases, apps, images);
    }

    @Override
    public String name() {
        return "release";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        ReleaseEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new ReleaseProjection());
    }
}
