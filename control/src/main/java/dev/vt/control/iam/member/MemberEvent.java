package dev.vt.control.iam.member;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.control.iam.auth.Role;
import org.jspecify.annotations.Nullable;

/** The events of an org member. */
sealed interface MemberEvent {
    EventCodec<MemberEvent> CODEC = EventCodec.of(MemberEvent.class, "member");

    /** @param userId null if no user had this email address yet */
    @EventType("org_member.added")
    record Added(
            @Schema.Id("usr") @Nullable String userId,
            @Text(min = 3, max = 254) String email,
            Role role) implements MemberEvent {}

    @EventType("org_member.role_updated")
    record RoleUpdated(Role oldRole, Role newRole) implements MemberEvent {}

    /** The released schema also allows the fields of {@link Added}, which are never written. */
    @EventType(value = "org_member.removed", handWrittenSchema = true)
    record Removed() implements MemberEvent {}
}
