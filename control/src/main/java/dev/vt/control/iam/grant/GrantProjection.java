package dev.vt.control.iam.grant;

import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code grants}. */
final class GrantProjection extends ResourceProjection<GrantEvent> {
    GrantProjection() {
        super(Grant.TYPE, GrantEvent.CODEC, 1);
    }

    @Override
    protected void project(GrantEvent event, Row row) {
        switch (event) {
            case GrantEvent.Created(var userId, var email, var role, var roleId, var resource, var source) ->
                row.set("user_id", userId)
                        .set("email", email)
                        .set("role", role)
                        .set("role_id", roleId)
                        .set("resource", resource)
                        .set("source", source)
                        .insert();
            case GrantEvent.Deleted() -> row.delete();
        }
    }
}
