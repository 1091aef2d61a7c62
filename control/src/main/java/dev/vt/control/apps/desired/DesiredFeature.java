package dev.vt.control.apps.desired;

import dev.vt.control.framework.resource.Feature;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;

/** Registers the event and view of desired releases. Deploys write the events. */
public final class DesiredFeature implements Feature {
    @Override
    public String name() {
        return "desired";
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(DesiredFeature.class, "desired.events.json")
                .upcast(DesiredRelease.EVENT, 1, payload -> payload);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new DesiredReleaseProjection());
    }
}
