package dev.vt.control.iam.role;

import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code roles}. */
final class RoleProjection extends ResourceProjection<RoleEvent> {
    RoleProjection() {
        super(CustomRole.TYPE, RoleEvent.CODEC, 1);
    }

    @Override
    protected void project(RoleEvent event, Row row) {
        switch (event) {
            case RoleEvent.Created(var name, var description, var scopes) ->
                row.set("name", name)
                        .set("description", description)
                        .set("scopes", String.join(" ", scopes))
                        .insert();
            case RoleEvent.Updated(var description, var scopes) ->
                row.setIfPresent("description", description)
                        .setIfPresent("scopes", scopes == null ? null : String.join(" ", scopes))
                        .update();
            case RoleEvent.Deleted() -> row.delete();
        }
    }
}
