package dev.vt.control.network.policy;

import dev.vt.control.network.policy.NetworkPolicy.Opening;

/** What a policy is, by its events. */
sealed interface NetworkPolicyState {
    record Absent() implements NetworkPolicyState {}

    record Live(Opening opening) implements NetworkPolicyState {}

    record Gone() implements NetworkPolicyState {}
}
