package dev.vt.control.iam.member;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.RoleChanges;
import dev.vt.control.iam.user.Users;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;

/** Registers the endpoints, events and view of org members. */
public final class MemberFeature implements Feature {
    private final MemberHandlers handlers;

    public MemberFeature(
            Mutations mutations,
            StateReader state,
            Members members,
            Users users,
            RoleChanges roles,
            MemberRemovals removals) {
        this.handlers = new MemberHandlers(mutations, state, members, users, roles, removals);
    }

    @Override
    public String name() {
        return "member";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        MemberEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new MemberProjection());
    }
}
