package dev.vt.control.apps.project;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;

/** Registers the noun. */
public final class ProjectFeature implements Feature {
    private final ProjectHandlers handlers;

    public ProjectFeature(Mutations mutations, StateReader state, Projects projects) {
        this.handlers = new ProjectHandlers(mutations, state, projects);
    }

    @Override
    public String name() {
        return "project";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        ProjectEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new ProjectProjection());
    }
}
