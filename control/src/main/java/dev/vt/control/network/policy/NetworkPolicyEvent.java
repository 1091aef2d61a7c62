package dev.vt.control.network.policy;

import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;

/** The events of a network policy. */
sealed interface NetworkPolicyEvent {
    EventCodec<NetworkPolicyEvent> CODEC = EventCodec.of(NetworkPolicyEvent.class, "network_policy");

    @EventType("network_policy.created")
    record Created(
            @Text(max = 64) String fromEnvId,
            @Text(max = 64) String toEnvId,
            @Range(min = 1, max = 65_535) int port) implements NetworkPolicyEvent {}

    @EventType("network_policy.deleted")
    record Deleted() implements NetworkPolicyEvent {}
}
