package dev.vt.control.apps.app;

import dev.vt.control.apps.project.Projects;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.function.BiConsumer;

/** Registers the noun. */
public final class AppFeature implements Feature {
    private final AppHandlers handlers;

    /** @param mayRename refuses by exception the caller who may not rename the app with this id */
    public AppFeature(
            Mutations mutations, StateReader state, Apps apps, Projects projects, BiConsumer<Call, String> mayRename) {
        this.handlers = new AppHandlers(mutations, state, apps, projects, mayRename);
    }

    @Override
    public String name() {
        return "app";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(AppFeature.class, "app.events.json");
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new AppProjection());
    }
}
