package dev.vt.control.iam.member;

import dev.vt.control.iam.auth.Role;
import org.jspecify.annotations.Nullable;

/** The events of an org member. */
sealed interface MemberEvent {
    record Added(@Nullable String userId, String email, Role role) implements MemberEvent {}

    record RoleUpdated(Role oldRole, Role newRole) implements MemberEvent {}

    record Removed() implements MemberEvent {}
}
