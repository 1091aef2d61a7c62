package dev.vt.control.network.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.network.policy.NetworkPolicy.Opening;
import dev.vt.kernel.Json;

/** What happened to a policy (state.md §3), with its form on the wire; every form ever written has a golden file. */
sealed interface NetworkPolicyEvent {
    String CREATED = "network_policy.created";
    String DELETED = "network_policy.deleted";

    record Created(Opening opening) implements NetworkPolicyEvent {}

    record Deleted() implements NetworkPolicyEvent {}

    default String type() {
        return switch (this) {
            case Created created -> CREATED;
            case Deleted deleted -> DELETED;
        };
    }

    default ObjectNode payload() {
        return switch (this) {
            case Created(Opening(String from, String to, int port)) ->
                Json.object().put("from_env_id", from).put("to_env_id", to).put("port", port);
            case Deleted() -> Json.object();
        };
    }

    /** @throws IllegalArgumentException on a type that is not a policy's */
    static NetworkPolicyEvent parse(String type, JsonNode payload) {
        return switch (type) {
            case CREATED ->
                new Created(new Opening(
                        payload.path("from_env_id").asText(),
                        payload.path("to_env_id").asText(),
                        payload.path("port").asInt()));
            case DELETED -> new Deleted();
            default -> throw new IllegalArgumentException("not a network policy event: " + type);
        };
    }
}
