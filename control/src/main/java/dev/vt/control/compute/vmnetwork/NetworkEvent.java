package dev.vt.control.compute.vmnetwork;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.WorkloadSpec.Lan;
import dev.vt.control.cluster.config.Ipv4Range;
import dev.vt.control.compute.vmnetwork.NetworkDefinition.Gateway;
import dev.vt.control.compute.vmnetwork.NetworkDefinition.Span;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv6Prefix;
import org.jspecify.annotations.Nullable;

/** The events of a network, with their stored form. Every form ever written has a golden file. */
sealed interface NetworkEvent {
    String CREATED = "network.created";
    String UPDATED = "network.updated";
    String VM_JOINED = "network.vm_joined";
    String VM_LEFT = "network.vm_left";
    String DELETED = "network.deleted";

    record Created(NetworkDefinition network) implements NetworkEvent {}

    /**
     * The settings changed.
     *
     * @param network the complete new settings
     */
    record Updated(NetworkDefinition network) implements NetworkEvent {}

    record VmJoined(NetworkMember member) implements NetworkEvent {}

    record VmLeft(String vmId) implements NetworkEvent {}

    record Deleted() implements NetworkEvent {}

    default String type() {
        return switch (this) {
            case Created created -> CREATED;
            case Updated updated -> UPDATED;
            case VmJoined joined -> VM_JOINED;
            case VmLeft left -> VM_LEFT;
            case Deleted deleted -> DELETED;
        };
    }

    /** Only the settings of a bridged network need version 2, so private networks work while older servers run. */
    default int version() {
        return payload().has("bridge") ? 2 : 1;
    }

    default ObjectNode payload() {
        return switch (this) {
            case Created(NetworkDefinition network) -> json(network);
            case Updated(NetworkDefinition network) -> json(network);
            case VmJoined(NetworkMember member) -> json(member);
            case VmLeft(String vmId) -> Json.object().put("vm_id", vmId);
            case Deleted() -> Json.object();
        };
    }

    /** @throws IllegalArgumentException if the type is not a network event */
    static NetworkEvent parse(String type, JsonNode payload) {
        return switch (type) {
            case CREATED -> new Created(definition(payload));
            case UPDATED -> new Updated(definition(payload));
            case VM_JOINED -> new VmJoined(member(payload));
            case VM_LEFT -> new VmLeft(payload.path("vm_id").asText());
            case DELETED -> new Deleted();
            default -> throw new IllegalArgumentException("not a network event: " + type);
        };
    }

    private static ObjectNode json(NetworkDefinition network) {
        ObjectNode out = Json.object()
                .put("name", network.name())
                .put("vni", network.vni())
                .put("cidr6", network.cidr6().toString())
                .put("mtu", network.mtu())
                .put("span", network.span().word())
                .put("gateway", network.gateway().word());
        if (network.lan() instanceof Lan(String bridge, int vlan)) {
            out.put("bridge", bridge).put("vlan", vlan);
        }
        Ipv4Range cidr4 = network.cidr4();
        return cidr4 == null ? out : out.put("cidr4", cidr4.cidr());
    }

    /** The earliest events have no MTU, span or gateway; those networks span the cluster. */
    private static NetworkDefinition definition(JsonNode payload) {
        String cidr4 = text(payload, "cidr4");
        String bridge = text(payload, "bridge");
        return new NetworkDefinition(
                payload.path("name").asText(),
                payload.path("vni").asInt(),
                Ipv6Prefix.parse(payload.path("cidr6").asText()),
                cidr4 == null ? null : Ipv4Range.parse(cidr4),
                payload.path("mtu").asInt(NetworkDefinition.MTU),
                Span.of(payload.path("span").asText(Span.CLUSTER.word())),
                Gateway.of(payload.path("gateway").asText(Gateway.NONE.word())),
                bridge == null ? null : new Lan(bridge, payload.path("vlan").asInt()));
    }

    static ObjectNode json(NetworkMember member) {
        ObjectNode out = Json.object().put("vm_id", member.vmId()).put("ipv6", member.ipv6());
        return member.ipv4() == null ? out : out.put("ipv4", member.ipv4());
    }

    static NetworkMember member(JsonNode json) {
        return new NetworkMember(json.path("vm_id").asText(), json.path("ipv6").asText(), text(json, "ipv4"));
    }

    private static @Nullable String text(JsonNode json, String name) {
        return json.hasNonNull(name) ? json.get(name).asText() : null;
    }
}
