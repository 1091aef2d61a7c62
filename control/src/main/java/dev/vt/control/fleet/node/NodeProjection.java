package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.crypto.ca.RenewedCertificate;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Projects {@code node.*} events into the core view {@code nodes}. JSON is stored in RFC 8785 form, so that equal
 * documents have equal bytes.
 */
final class NodeProjection implements Projection {

    private static final AggregateTable TABLE = AggregateTable.of(
                    "nodes",
                    "name text COLLATE \"C\" NOT NULL",
                    "state text COLLATE \"C\" NOT NULL",
                    "health text COLLATE \"C\" NOT NULL",
                    "reason_code text COLLATE \"C\"",
                    "detail text COLLATE \"C\"",
                    "drain_forced boolean NOT NULL",
                    "fenced boolean NOT NULL",
                    "cut_off boolean NOT NULL",
                    "labels text COLLATE \"C\" NOT NULL",
                    "region text COLLATE \"C\" NOT NULL",
                    "overlay_ipv6 text COLLATE \"C\" NOT NULL",
                    "wireguard_public_key text COLLATE \"C\"",
                    "previous_wireguard_key text COLLATE \"C\"",
                    "overlay_key_generation integer NOT NULL",
                    "overlay_key_wanted integer NOT NULL",
                    "overlay_key_switch_at timestamptz",
                    "overlay_key_since timestamptz NOT NULL",
                    "cert_fingerprint text COLLATE \"C\" NOT NULL",
                    RenewedCertificate.COLUMNS.get(0),
                    RenewedCertificate.COLUMNS.get(1),
                    RenewedCertificate.COLUMNS.get(2),
                    "underlay text COLLATE \"C\" NOT NULL",
                    "inventory text COLLATE \"C\" NOT NULL",
                    "cpu_millis bigint NOT NULL",
                    "memory_bytes bigint NOT NULL",
                    "disk_bytes bigint NOT NULL",
                    "agent_version text COLLATE \"C\" NOT NULL")
            .indexedBy("name");

    @Override
    public String name() {
        return "nodes";
    }

    @Override
    public int codeVersion() {
        return 6;
    }

    @Override
    public List<String> ddl() {
        return TABLE.ddl();
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(TABLE.view());
    }

    @Override
    public boolean handles(String eventType) {
        return NodeEvent.CODEC.knows(eventType);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        Map<String, @Nullable Object> row = new TreeMap<>();
        switch (NodeEvent.CODEC.parse(event)) {
            case NodeEvent.Enrolled enrolled -> {
                enroll(row, enrolled);
                row.put("overlay_key_since", event.occurredAt());
                TABLE.insert(tx, event, row);
                return;
            }
            case NodeEvent.StateChanged(var state, var health, var signals, var reason, var detail) -> {
                row.put("state", state.wire());
                row.put("health", health.wire());
                row.put("reason_code", reason);
                row.put("detail", detail);
                if (signals.path("forced").asBoolean()) {
                    row.put("drain_forced", true);
                } else if (state != NodeState.Admission.DRAINING) {
                    row.put("drain_forced", false);
                }
                // An operator's state change replaces the reason, but the node stays cut off.
                if (health != NodeState.Health.SUSPECT || RegionOutages.REASON.equals(reason)) {
                    row.put("cut_off", health == NodeState.Health.SUSPECT);
                }
                if (health != NodeState.Health.OFFLINE) {
                    row.put("fenced", false);
                }
            }
            case NodeEvent.CapacityUpdated updated -> putInventory(row, updated.inventory(), updated.allocatable());
            case NodeEvent.LabelsSet(var labels) -> row.put("labels", CanonicalJson.text(Json.toTree(labels)));
            case NodeEvent.AddressesSet(var underlay) -> row.put("underlay", CanonicalJson.text(Json.toTree(underlay)));
            case NodeEvent.RegionSet(String region) -> row.put("region", region);
            case NodeEvent.Fenced fenced -> row.put("fenced", true);
            case NodeEvent.CertificateRenewed(RenewedCertificate certificate) -> certificate.write(row);
            case NodeEvent.Upgraded(String agentVersion) -> row.put("agent_version", agentVersion);
            case NodeEvent.OverlayKeyRequested(int generation) -> row.put("overlay_key_wanted", generation);
            case NodeEvent.OverlayKeyActivated(String publicKey, int generation, Instant activateAt) -> {
                row.put("previous_wireguard_key", keyOf(tx, event.aggregate().id()));
                row.put("wireguard_public_key", publicKey);
                row.put("overlay_key_generation", generation);
                row.put("overlay_key_switch_at", activateAt);
                row.put("overlay_key_since", event.occurredAt());
            }
            case NodeEvent.Deleted deleted -> {
                // Certificate checks read the state column, so a deleted node must count as revoked.
                row.put("state", NodeState.Admission.REVOKED.wire());
                row.put("health", NodeState.Health.OFFLINE.wire());
                row.put("deleted_at", event.occurredAt());
            }
        }
        TABLE.update(tx, event, row);
    }

    private static @Nullable String keyOf(Handle tx, String nodeId) {
        return tx.createQuery("SELECT wireguard_public_key FROM nodes WHERE id = :id")
                .bind("id", nodeId)
                .mapTo(String.class)
                .findOne()
                .orElse(null);
    }

    private static void enroll(Map<String, @Nullable Object> row, NodeEvent.Enrolled e) {
        row.put("name", e.name());
        row.put("state", NodeState.Admission.ENROLLED.wire());
        row.put("health", NodeState.Health.OFFLINE.wire());
        row.put("drain_forced", false);
        row.put("fenced", false);
        row.put("labels", CanonicalJson.text(Json.toTree(e.labels())));
        row.put("region", "");
        row.put("cut_off", false);
        row.put("overlay_ipv6", e.overlayIpv6());
        row.put("wireguard_public_key", e.wireguardPublicKey());
        row.put("overlay_key_generation", 1);
        row.put("overlay_key_wanted", 1);
        row.put("cert_fingerprint", e.certFingerprint());
        row.put("underlay", CanonicalJson.text(Json.toTree(e.underlay())));
        putInventory(row, e.inventory(), NodeCapacity.of(e.inventory()));
        row.put("agent_version", e.agentVersion());
    }

    private static void putInventory(
            Map<String, @Nullable Object> row, ObjectNode inventory, NodeCapacity allocatable) {
        row.put("inventory", CanonicalJson.text(inventory));
        row.put("cpu_millis", allocatable.cpuMillis());
        row.put("memory_bytes", allocatable.memoryBytes());
        row.put("disk_bytes", allocatable.diskBytes());
    }
}
