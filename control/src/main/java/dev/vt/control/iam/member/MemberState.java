package dev.vt.control.iam.member;

import dev.vt.control.iam.auth.Role;

/** The state of an org member. */
sealed interface MemberState {
    record Absent() implements MemberState {}

    record Present(Role role) implements MemberState {}

    record Gone() implements MemberState {}
}
