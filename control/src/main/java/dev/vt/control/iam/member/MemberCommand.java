package dev.vt.control.iam.member;

import dev.vt.control.iam.auth.Role;
import org.jspecify.annotations.Nullable;

/** The commands on an org member. The email address has already been validated. */
sealed interface MemberCommand {
    /**
     * Adds a member.
     *
     * @param userId null if no user has this email address yet
     */
    record Add(@Nullable String userId, String email, Role role) implements MemberCommand {}

    record ChangeRole(Role role) implements MemberCommand {}

    record Remove() implements MemberCommand {}
}
