package dev.vt.control.iam.user;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.RoleChanges;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;

/** Registers the endpoints, events and view of users. */
public final class UserFeature implements Feature {
    private final UserHandlers handlers;

    public UserFeature(
            Mutations mutations, StateReader state, Users users, Invitations invitations, RoleChanges roles) {
        this.handlers = new UserHandlers(mutations, state, users, invitations, roles);
    }

    @Override
    public String name() {
        return "user";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        UserEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new UserProjection());
    }
}
