package dev.vt.control.compute.vm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.release.ReleaseImage.PlatformDigest;
import dev.vt.kernel.Json;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts VM events to and from their stored form. Every form ever written has a golden file. */
final class VmEventCodec {
    static final String CREATED = "vm.created";
    static final String UPDATED = "vm.updated";
    static final String DESIRED_STATE_SET = "vm.desired_state_set";
    static final String PLACED = "vm.placed";
    static final String STATUS_CHANGED = "vm.status_changed";
    static final String DELETED = "vm.deleted";
    static final String OPERATION_STARTED = "vm.operation_started";
    static final String OPERATION_ENDED = "vm.operation_ended";
    static final String DISK_FREED = "vm.disk_freed";
    static final String SNAPSHOT_DELETED = "vm.snapshot_deleted";

    private VmEventCodec() {}

    static String type(VmEvent event) {
        return switch (event) {
            case VmEvent.Created created -> CREATED;
            case VmEvent.Updated updated -> UPDATED;
            case VmEvent.DesiredStateSet set -> DESIRED_STATE_SET;
            case VmEvent.Placed placed -> PLACED;
            case VmEvent.StatusChanged changed -> STATUS_CHANGED;
            case VmEvent.Deleted deleted -> DELETED;
            case VmEvent.OperationStarted started -> OPERATION_STARTED;
            case VmEvent.OperationEnded ended -> OPERATION_ENDED;
            case VmEvent.SnapshotDeleted deleted -> SNAPSHOT_DELETED;
            case VmEvent.DiskFreed freed -> DISK_FREED;
        };
    }

    static ObjectNode payload(VmEvent event) {
        ObjectNode out = Json.object();
        switch (event) {
            case VmEvent.Created(VmDefinition vm) -> {
                out.put("name", vm.name());
                out.set("image", image(vm.image()));
                out.set("command", texts(vm.command()));
                putText(out, "driver", vm.driver());
                out.set("resources", resources(vm.resources()));
                out.set("labels", labels(vm.labels()));
                out.put("protected", vm.isProtected());
                putText(out, "source_id", vm.sourceId());
                if (vm.isTemplate()) {
                    out.put("template", true);
                }
            }
            case VmEvent.Updated changed -> {
                putText(out, "name", changed.name());
                if (changed.command() != null) {
                    out.set("command", texts(changed.command()));
                }
                if (changed.resources() != null) {
                    out.set("resources", resources(changed.resources()));
                }
                if (changed.labels() != null) {
                    out.set("labels", labels(changed.labels()));
                }
                if (changed.isProtected() != null) {
                    out.put("protected", changed.isProtected());
                }
            }
            case VmEvent.DesiredStateSet(VmDesired desired, Integer grace) -> {
                out.put("desired_state", desired.word());
                if (grace != null) {
                    out.put("grace_seconds", grace);
                }
            }
            case VmEvent.Placed(VmPlace place, int runEpoch, String reason, String left) -> {
                out.put("node_id", place.nodeId())
                        .put("driver", place.driver())
                        .put("overlay_ipv6", place.overlayIpv6())
                        .put("overhead_bytes", place.overheadBytes())
                        .put("run_epoch", runEpoch)
                        .put("reason_code", reason);
                putText(out, "left_node_id", left);
            }
            case VmEvent.StatusChanged changed -> {
                out.put("status", changed.status().word());
                if (changed.runEpoch() != null) {
                    out.put("run_epoch", changed.runEpoch());
                }
                putText(out, "reason_code", changed.reasonCode());
                putText(out, "detail", changed.detail());
                if (changed.exitCode() != null) {
                    out.put("exit_code", changed.exitCode());
                }
            }
            case VmEvent.Deleted() -> {}
            case VmEvent.OperationStarted(VmOperation operation, String note, int timeoutSeconds) -> {
                out = operation(operation).put("timeout_seconds", timeoutSeconds);
                putText(out, "note", note);
            }
            case VmEvent.OperationEnded ended -> {
                out.put("operation_id", ended.operationId());
                putText(out, "reason_code", ended.reasonCode());
                putText(out, "detail", ended.detail());
                if (ended.sizeBytes() > 0) {
                    out.put("size_bytes", ended.sizeBytes());
                }
                putText(out, "consistency", ended.consistency());
            }
            case VmEvent.SnapshotDeleted(String snapshotId) -> out.put("snapshot_id", snapshotId);
            case VmEvent.DiskFreed(String nodeId) -> out.put("node_id", nodeId);
        }
        return out;
    }

    /** @throws IllegalArgumentException if the type is not a VM event */
    static VmEvent parse(String type, JsonNode payload) {
        return switch (type) {
            case CREATED ->
                new VmEvent.Created(new VmDefinition(
                        payload.path("name").asText(),
                        image(payload.path("image")),
                        texts(payload.path("command")),
                        text(payload, "driver"),
                        resources(payload.path("resources")),
                        labels(payload.path("labels")),
                        payload.path("protected").asBoolean(),
                        text(payload, "source_id"),
                        payload.path("template").asBoolean()));
            case UPDATED ->
                new VmEvent.Updated(
                        text(payload, "name"),
                        payload.has("command") ? texts(payload.get("command")) : null,
                        payload.has("resources") ? resources(payload.get("resources")) : null,
                        payload.has("labels") ? labels(payload.get("labels")) : null,
                        payload.has("protected") ? payload.get("protected").asBoolean() : null);
            case DESIRED_STATE_SET ->
                new VmEvent.DesiredStateSet(
                        VmDesired.of(payload.path("desired_state").asText()), number(payload, "grace_seconds"));
            case PLACED ->
                new VmEvent.Placed(
                        new VmPlace(
                                payload.path("node_id").asText(),
                                payload.path("driver").asText(),
                                payload.path("overlay_ipv6").asText(),
                                payload.path("overhead_bytes").asLong()),
                        payload.path("run_epoch").asInt(),
                        payload.path("reason_code").asText(),
                        text(payload, "left_node_id"));
            case STATUS_CHANGED ->
                new VmEvent.StatusChanged(
                        VmStatus.of(payload.path("status").asText()).orElseThrow(),
                        number(payload, "run_epoch"),
                        text(payload, "reason_code"),
                        text(payload, "detail"),
                        number(payload, "exit_code"));
            case DELETED -> new VmEvent.Deleted();
            case OPERATION_STARTED ->
                new VmEvent.OperationStarted(
                        operation(payload),
                        text(payload, "note"),
                        payload.path("timeout_seconds").asInt());
            case OPERATION_ENDED ->
                new VmEvent.OperationEnded(
                        payload.path("operation_id").asText(),
                        text(payload, "reason_code"),
                        text(payload, "detail"),
                        payload.path("size_bytes").asLong(),
                        text(payload, "consistency"));
            case DISK_FREED -> new VmEvent.DiskFreed(payload.path("node_id").asText());
            case SNAPSHOT_DELETED ->
                new VmEvent.SnapshotDeleted(payload.path("snapshot_id").asText());
            default -> throw new IllegalArgumentException("not a VM event: " + type);
        };
    }

    static ObjectNode operation(VmOperation operation) {
        ObjectNode out = Json.object()
                .put("operation_id", operation.id())
                .put("kind", operation.kind().word());
        putText(out, "snapshot_id", operation.snapshotId());
        putText(out, "source_id", operation.sourceId());
        putText(out, "target_id", operation.targetId());
        putText(out, "node_id", operation.nodeId());
        return out;
    }

    static VmOperation operation(JsonNode operation) {
        return new VmOperation(
                operation.path("operation_id").asText(),
                VmOperation.Kind.of(operation.path("kind").asText()),
                text(operation, "snapshot_id"),
                text(operation, "source_id"),
                text(operation, "target_id"),
                text(operation, "node_id"));
    }

    static ObjectNode image(VmImage image) {
        ObjectNode out = Json.object().put("ref", image.ref()).put("digest", image.digest());
        ArrayNode platforms = out.putArray("platforms");
        image.platforms()
                .forEach(each -> platforms
                        .addObject()
                        .put("os", each.os())
                        .put("arch", each.arch())
                        .put("digest", each.digest()));
        putText(out, "firmware", image.firmware());
        if (!image.sshKeys().isEmpty()) {
            out.set("ssh_keys", texts(image.sshKeys()));
        }
        return out;
    }

    static VmImage image(JsonNode image) {
        return new VmImage(
                image.path("ref").asText(),
                image.path("digest").asText(),
                image.path("platforms")
                        .valueStream()
                        .map(each -> new PlatformDigest(
                                each.path("os").asText(),
                                each.path("arch").asText(),
                                each.path("digest").asText()))
                        .toList(),
                text(image, "firmware"),
                texts(image.path("ssh_keys")));
    }

    static ObjectNode resources(Resources resources) {
        return Json.object()
                .put("cpu_millis", resources.cpuMillis())
                .put("memory_bytes", resources.memoryBytes())
                .put("disk_bytes", resources.diskBytes());
    }

    private static Resources resources(JsonNode resources) {
        return new Resources(
                resources.path("cpu_millis").asLong(),
                resources.path("memory_bytes").asLong(),
                resources.path("disk_bytes").asLong());
    }

    static ObjectNode labels(Map<String, String> labels) {
        ObjectNode out = Json.object();
        new TreeMap<>(labels).forEach(out::put);
        return out;
    }

    static Map<String, String> labels(JsonNode labels) {
        Map<String, String> out = new TreeMap<>();
        labels.properties()
                .forEach(label -> out.put(label.getKey(), label.getValue().asText()));
        return out;
    }

    static ArrayNode texts(List<String> texts) {
        ArrayNode out = Json.array();
        texts.forEach(out::add);
        return out;
    }

    static List<String> texts(JsonNode texts) {
        return texts.valueStream().map(JsonNode::asText).toList();
    }

    private static void putText(ObjectNode out, String name, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            out.put(name, value);
        }
    }

    private static @Nullable String text(JsonNode payload, String name) {
        return payload.has(name) ? payload.get(name).asText() : null;
    }

    private static @Nullable Integer number(JsonNode payload, String name) {
        return payload.has(name) ? payload.get(name).asInt() : null;
    }
}
