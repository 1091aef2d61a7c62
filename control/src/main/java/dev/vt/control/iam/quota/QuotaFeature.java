package dev.vt.control.iam.quota;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.org.Orgs;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;

/** Registers the endpoints, events and views of quotas. */
public final class QuotaFeature implements Feature {
    private final QuotaHandlers handlers;

    public QuotaFeature(Mutations mutations, StateReader state, Orgs orgs) {
        this.handlers = new QuotaHandlers(mutations, state, orgs);
    }

    @Override
    public String name() {
        return "quota";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(QuotaFeature.class, "quota.events.json");
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new QuotaProjection(), new UsageProjection());
    }
}
