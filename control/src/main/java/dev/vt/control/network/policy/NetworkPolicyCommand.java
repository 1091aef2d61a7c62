package dev.vt.control.network.policy;

import dev.vt.control.network.policy.NetworkPolicy.Opening;

/** What may be asked of a policy; there is nothing to change about one. */
sealed interface NetworkPolicyCommand {
    record Create(Opening opening) implements NetworkPolicyCommand {}

    record Delete() implements NetworkPolicyCommand {}
}
