package dev.vt.control.network.policy;

import dev.vt.control.framework.http.Refusals;
import dev.vt.control.network.policy.NetworkPolicy.Opening;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;

/** Pure: state and command in, events or a refusal out. */
final class NetworkPolicyDecider {
    private NetworkPolicyDecider() {}

    static Decision<NetworkPolicyEvent> decide(NetworkPolicyState state, NetworkPolicyCommand command) {
        return switch (command) {
            case NetworkPolicyCommand.Create(Opening opening) ->
                switch (state) {
                    case NetworkPolicyState.Absent() ->
                        opening.fromEnvId().equals(opening.toEnvId())
                                ? Decision.refuse(
                                        ErrorCode.INVALID_ARGUMENT, "an environment needs no policy to reach itself")
                                : Decision.accept(new NetworkPolicyEvent.Created(opening));
                    case NetworkPolicyState.Live live -> Decision.unchanged();
                    case NetworkPolicyState.Gone() -> Decision.refuse(Refusals.deletedProblem());
                };
            case NetworkPolicyCommand.Delete() ->
                switch (state) {
                    case NetworkPolicyState.Absent() ->
                        Decision.refuse(ErrorCode.NOT_FOUND, "there is no such network policy");
                    case NetworkPolicyState.Live live -> Decision.accept(new NetworkPolicyEvent.Deleted());
                    case NetworkPolicyState.Gone() -> Decision.unchanged();
                };
        };
    }
}
