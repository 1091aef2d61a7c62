package dev.vt.control.iam.groupmapping;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;

/** The events of a group mapping. */
sealed interface GroupMappingEvent {
    EventCodec<GroupMappingEvent> CODEC = EventCodec.of(GroupMappingEvent.class, "group_mapping");

    @EventType("group_mapping.created")
    record Created(
            @Schema.Id("idp") String providerId,
            @Name String provider,
            @Text(max = 255) String group,
            @Name String role,
            @Text(max = 64) String resource)
            implements GroupMappingEvent {}

    @EventType("group_mapping.deleted")
    record Deleted() implements GroupMappingEvent {}
}
