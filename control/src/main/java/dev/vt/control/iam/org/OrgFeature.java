package dev.vt.control.iam.org;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.user.Users;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;

/** Registers the endpoints, events and view of orgs. */
public final class OrgFeature implements Feature {
    private final OrgHandlers handlers;

    public OrgFeature(Mutations mutations, StateReader state, Orgs orgs, Users users) {
        this.handlers = new OrgHandlers(mutations, state, orgs, users);
    }

    @Override
    public String name() {
        return "org";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        OrgEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new OrgProjection());
    }
}
