package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.Inventory;
import dev.vt.control.crypto.ca.KnownCertificate;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.kernel.Json;
import java.net.InetAddress;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A row of the {@code nodes} view.
 *
 * @param drainForced whether the current drain also stops instances with volumes and VMs that cannot move
 * @param fenced whether the node is confirmed to run nothing and has not reported since
 * @param cutOff whether the node fell silent together with its whole region, and has not returned
 * @param region empty if the node has none
 * @param inventoryJson the inventory that the agent reported
 */
public record Node(
        AggregateRow row,
        String name,
        NodeState.Admission state,
        NodeState.Health health,
        @Nullable String reasonCode,
        @Nullable String detail,
        boolean drainForced,
        boolean fenced,
        boolean cutOff,
        Map<String, String> labels,
        String region,
        String overlayIpv6,
        KnownCertificate certificate,
        OverlayKey overlayKey,
        List<String> underlay,
        ObjectNode inventoryJson,
        NodeCapacity allocatable,
        String agentVersion) {
    public Node {
        labels = Map.copyOf(labels);
        underlay = List.copyOf(underlay);
    }

    static Node of(ResultSet row) throws SQLException {
        return new Node(
                AggregateRow.of(row),
                row.getString("name"),
                NodeState.Admission.of(row.getString("state")),
                NodeState.Health.of(row.getString("health")),
                row.getString("reason_code"),
                row.getString("detail"),
                row.getBoolean("drain_forced"),
                row.getBoolean("fenced"),
                row.getBoolean("cut_off"),
                labels(Json.parse(row.getString("labels"))),
                row.getString("region"),
                row.getString("overlay_ipv6"),
                KnownCertificate.of(row),
                new OverlayKey(
                        row.getString("wireguard_public_key"),
                        row.getInt("overlay_key_generation"),
                        row.getInt("overlay_key_wanted"),
                        row.getString("previous_wireguard_key"),
                        AggregateRow.nullableInstant(row, "overlay_key_switch_at"),
                        AggregateRow.instant(row, "overlay_key_since")),
                texts(Json.parse(row.getString("underlay"))),
                (ObjectNode) Json.parse(row.getString("inventory")),
                new NodeCapacity(row.getLong("cpu_millis"), row.getLong("memory_bytes"), row.getLong("disk_bytes")),
                row.getString("agent_version"));
    }

    private static Map<String, String> labels(JsonNode object) {
        Map<String, String> out = new TreeMap<>();
        object.properties()
                .forEach(label -> out.put(label.getKey(), label.getValue().asText()));
        return out;
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    /** Returns the address for gossip and probes: the first underlay address, if that is an IP address. */
    public Optional<InetAddress> underlayAddress() {
        try {
            return underlay.stream().findFirst().map(InetAddress::ofLiteral);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the region in which the data of this node must stay. A deleted node without a region binds nothing. */
    public Optional<String> homeRegion() {
        return deleted() && region.isEmpty() ? Optional.empty() : Optional.of(region);
    }

    /** Returns the labels that placement rules see, which include {@code arch} and {@code region}. */
    public Map<String, String> placementLabels() {
        Map<String, String> all = new TreeMap<>(labels);
        all.putIfAbsent("arch", inventoryJson.path("arch").asText());
        if (!region.isEmpty()) {
            all.put("region", region);
        }
        return all;
    }

    public String id() {
        return row.id();
    }

    public AggregateKey key() {
        return key(row.id());
    }

    /** Returns the node's hardware and drivers, the drivers in order of preference. */
    public Inventory inventory() {
        return Json.convert(inventoryJson, Inventory.class);
    }

    /** Returns the /80 prefix of the node's instances. */
    public String addressBlock() {
        return OverlayAddresses.block(overlayIpv6);
    }

    static AggregateKey key(String id) {
        return new AggregateKey("node", id);
    }

    public boolean deleted() {
        return row.deleted();
    }

    NodeState status() {
        return row.deleted()
                ? new NodeState.Gone()
                : new NodeState.Member(
                        state, health, inventoryJson, agentVersion, labels, fenced, overlayKey, drainForced, detail);
    }
}
