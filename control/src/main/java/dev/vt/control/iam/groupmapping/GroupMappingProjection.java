package dev.vt.control.iam.groupmapping;

import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code group_mappings}. */
final class GroupMappingProjection extends ResourceProjection<GroupMappingEvent> {
    GroupMappingProjection() {
        super(GroupMapping.TYPE, GroupMappingEvent.CODEC, 1);
    }

    @Override
    protected void project(GroupMappingEvent event, Row row) {
        switch (event) {
            case GroupMappingEvent.Created(var providerId, var provider, var group, var role, var resource) ->
                row.set("provider_id", providerId)
                        .set("provider", provider)
                        .set("group_name", group)
                        .set("role", role)
                        .set("resource", resource)
                        .insert();
            case GroupMappingEvent.Deleted() -> row.delete();
        }
    }
}
