package dev.vt.control.apps.env;

import dev.vt.control.apps.app.Apps;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Registers the noun. */
public final class EnvFeature implements Feature {
    private final EnvHandlers handlers;

    /** @param logRetention what a new environment begins with */
    public EnvFeature(Mutations mutations, StateReader state, Envs envs, Apps apps, Supplier<Duration> logRetention) {
        this.handlers = new EnvHandlers(mutations, state, envs, apps, logRetention);
    }

    @Override
    public String name() {
        return "env";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(EnvFeature.class, "env.events.json");
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new EnvProjection());
    }
}
