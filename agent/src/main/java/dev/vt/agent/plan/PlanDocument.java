package dev.vt.agent.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.state.StateFiles;
import dev.vt.api.node.NodeHoldings;
import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.node.PlannedPools;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.kernel.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leniently parsed plan. Unknown fields are ignored, and an incomplete assignment fails only its own instance.
 *
 * @param json the document as received, which is saved unchanged
 * @param plan the plan without the invalid assignments
 * @param invalid the assignments that lack a required field
 * @param invalidVms the ids of the VMs that lack one
 * @param kept the instances that a restored server does not know, and that keep running
 */
record PlanDocument(
        byte[] json,
        String specVersion,
        NodePlan plan,
        List<Invalid> invalid,
        List<String> invalidVms,
        List<String> kept) {
    private static final Logger log = LoggerFactory.getLogger(PlanDocument.class);
    private static final long MIN_MEMORY = 64L << 20;
    private static final Pattern ID = Pattern.compile("[a-z]{2,8}_[0-9a-z]{1,64}");
    private static final Pattern UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /**
     * An assignment that lacks a required field.
     *
     * @param generation 0 if it is missing too
     */
    record Invalid(String instanceId, long generation) {}

    /** @throws IllegalArgumentException if the document is not a valid plan */
    static PlanDocument parse(byte[] bytes) {
        JsonNode root = Json.parse(bytes);
        List<Assignment> usable = new ArrayList<>();
        List<Invalid> invalid = new ArrayList<>();
        for (JsonNode node : required(root, "instances")) {
            String id = required(node, "instance_id").asText();
            Assignment assignment = orWithout("workload", node, PlanDocument::assignment);
            if (assignment == null) {
                invalid.add(new Invalid(id, node.path("generation").asLong()));
            } else {
                usable.add(assignment);
            }
        }
        List<String> invalidVms = new ArrayList<>();
        NodePlan plan = new NodePlan(
                required(root, "spec_version").asText(),
                required(root, "cluster_id").asText(),
                required(root, "node_id").asText(),
                required(root, "plan_id").asText(),
                required(root, "cursor_event_id").asLong(),
                root.path("created_at").asText(),
                usable,
                root.path("confirm_mass_stop").asBoolean(false),
                volumes(root.path("volumes")),
                jobs(root.path("jobs")),
                pools(root.path("pools")),
                vms(root.path("vms"), invalidVms::add),
                network(root.path("network")),
                logDays(root.path("log_days")),
                elements(root.path("unredacted_logs"), String.class),
                elements(root.path("log_forwarders"), NodePlan.LogForwarder.class),
                root.path("kernel_bundle").textValue(),
                root.path("sleep_pool_bytes").asLong());
        return new PlanDocument(
                bytes.clone(),
                plan.specVersion(),
                plan,
                List.copyOf(invalid),
                List.copyOf(invalidVms),
                elements(root.path(NodeHoldings.KEPT_INSTANCES), String.class));
    }

    /**
     * Returns the plan with only its instances and VMs, whose stops apply even if another section is unusable.
     * Empty if those cannot be read either.
     */
    static Optional<NodePlan> workloadsOnly(byte[] bytes) {
        try {
            return Json.parse(bytes) instanceof ObjectNode root
                    ? Optional.of(parse(Json.bytes(root.retain(
                                    "spec_version",
                                    "cluster_id",
                                    "node_id",
                                    "plan_id",
                                    "cursor_event_id",
                                    "instances",
                                    "vms")))
                            .plan())
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            log.debug("could not read the workloads of a refused plan", e);
            return Optional.empty();
        }
    }

    /** Reads an entry, and if that fails, reads it without its spec, which a stop does not need. */
    private static <T> @Nullable T orWithout(String spec, JsonNode entry, Function<JsonNode, @Nullable T> reader) {
        T whole = reader.apply(entry);
        return whole == null && entry instanceof ObjectNode object
                ? reader.apply(object.deepCopy().without(spec))
                : whole;
    }

    private static Map<String, Integer> logDays(JsonNode node) {
        Map<String, Integer> out = new TreeMap<>();
        node.properties().forEach(each -> {
            // Require at least one day, so that no plan can delete fresh logs.
            if (each.getValue().asInt() > 0) {
                out.put(each.getKey(), each.getValue().asInt());
            }
        });
        return out;
    }

    /** @throws IllegalArgumentException if the network is incomplete; it is never applied in part */
    private static @Nullable NodeNetwork network(JsonNode node) {
        if (node.isMissingNode() || node.isNull()) {
            return null;
        }
        try {
            return StateFiles.LENIENT.treeToValue(node, NodeNetwork.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the plan's network is not usable", e);
        }
    }

    /** Validates strictly, because ids become file names and the UUID becomes a command argument. */
    private static List<PlannedVolume> volumes(JsonNode list) {
        List<PlannedVolume> volumes = elements(list, PlannedVolume.class);
        for (PlannedVolume volume : volumes) {
            boolean usable = ID.matcher(String.valueOf(volume.volumeId())).matches()
                    && UUID.matcher(String.valueOf(volume.fsUuid())).matches()
                    && "ext4".equals(volume.filesystem())
                    && volume.pool() != null
                    && volume.desired() != null
                    && volume.sizeBytes() > 0
                    && volume.snapshots().stream()
                            .allMatch(snapshot -> ID.matcher(snapshot).matches());
            if (!usable) {
                throw new IllegalArgumentException("a volume of the plan is not usable");
            }
        }
        return volumes;
    }

    private static List<VolumeJob> jobs(JsonNode list) {
        List<VolumeJob> jobs = elements(list, VolumeJob.class);
        for (VolumeJob job : jobs) {
            boolean usable = ID.matcher(String.valueOf(job.jobId())).matches()
                    && ID.matcher(String.valueOf(job.volumeId())).matches()
                    && isAbsentOrId(job.snapshotId())
                    && isAbsentOrId(job.backupId())
                    && job.kind() != null;
            if (!usable) {
                throw new IllegalArgumentException("a job of the plan is not usable");
            }
        }
        return jobs;
    }

    private static @Nullable PlannedPools pools(JsonNode node) {
        try {
            return node.isObject() ? StateFiles.LENIENT.treeToValue(node, PlannedPools.class) : null;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the plan's pools are not usable", e);
        }
    }

    /** Omits invalid VMs, which leaves them unchanged. */
    private static List<PlannedVm> vms(JsonNode list, Consumer<String> invalid) {
        List<PlannedVm> vms = new ArrayList<>();
        for (JsonNode each : list) {
            // An operation finds the data disks in the spec.
            PlannedVm vm = each.hasNonNull("operation") || each.hasNonNull("backup")
                    ? vm(each)
                    : orWithout("spec", each, PlanDocument::vm);
            if (vm == null) {
                invalid.accept(each.path("vm_id").asText());
            } else {
                vms.add(vm);
            }
        }
        return vms;
    }

    private static @Nullable PlannedVm vm(JsonNode node) {
        try {
            PlannedVm vm = StateFiles.LENIENT.treeToValue(node, PlannedVm.class);
            return isUsable(vm) ? vm : null;
        } catch (JsonProcessingException e) {
            log.debug("could not parse a vm in the plan", e);
            return null;
        }
    }

    @SuppressWarnings("ConstantValue") // Jackson leaves absent components null.
    private static boolean isUsable(PlannedVm vm) {
        boolean named =
                ID.matcher(String.valueOf(vm.vmId())).matches() && vm.runEpoch() > 0 && vm.desiredState() != null;
        return named
                && switch (vm.desiredState()) {
                    case RUNNING, PAUSED ->
                        isComplete(new Assignment(
                                vm.vmId(), vm.generation(), DesiredState.RUNNING, vm.stopGraceS(), vm.spec()));
                    case STOPPED, DELETED -> true;
                };
    }

    private static boolean isAbsentOrId(@Nullable String id) {
        return id == null || ID.matcher(id).matches();
    }

    /** @throws IllegalArgumentException if an element is invalid; such a list is never applied in part */
    private static <T> List<T> elements(JsonNode list, Class<T> type) {
        List<T> elements = new ArrayList<>();
        try {
            for (JsonNode each : list) {
                elements.add(StateFiles.LENIENT.treeToValue(each, type));
            }
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the plan's " + type.getSimpleName() + " is not usable", e);
        }
        return elements;
    }

    private static JsonNode required(JsonNode node, String field) {
        JsonNode value = node.get(field);
        if (value == null || value.isNull()) {
            throw new IllegalArgumentException("the plan lacks " + field);
        }
        return value;
    }

    private static @Nullable Assignment assignment(JsonNode node) {
        try {
            Assignment assignment = StateFiles.LENIENT.treeToValue(node, Assignment.class);
            boolean complete = assignment.desiredState() != null
                    && node.has("generation")
                    && (assignment.desiredState() != DesiredState.RUNNING || isComplete(assignment));
            return complete ? assignment : null;
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    @SuppressWarnings("ConstantValue") // Jackson leaves absent components null.
    private static boolean isComplete(WorkloadSpec.Mount mount) {
        return mount.path() != null
                && ID.matcher(String.valueOf(mount.volumeId())).matches()
                && UUID.matcher(String.valueOf(mount.fsUuid())).matches();
    }

    @SuppressWarnings("ConstantValue") // Jackson leaves absent components null, whatever their declared type.
    private static boolean isComplete(Assignment assignment) {
        WorkloadSpec spec = assignment.workload();
        return spec != null
                && Stream.of(WorkloadSpec.V1, WorkloadSpec.V2, WorkloadSpec.V3, WorkloadSpec.V4, WorkloadSpec.V5)
                        .anyMatch(known -> known.equals(spec.specVersion()))
                && assignment.instanceId().equals(spec.instanceId())
                && spec.orgId() != null
                && spec.appId() != null
                && spec.envId() != null
                && spec.processType() != null
                && spec.releaseId() != null
                && spec.specHash() != null
                && spec.image() != null
                && spec.image().repository() != null
                && spec.image().digest() != null
                && spec.image().os() != null
                && spec.image().arch() != null
                && spec.process() != null
                && spec.resources() != null
                && spec.resources().memoryBytes() >= MIN_MEMORY
                && spec.resources().scratchBytes() > 0
                && spec.resources().vcpus() >= 1
                && spec.network() != null
                && spec.network().address() != null
                && spec.network().gateway() != null
                && spec.lifecycle() != null
                && spec.lifecycle().stopSignal() != null
                && spec.lifecycle().restart() != null
                && spec.mounts().stream().allMatch(PlanDocument::isComplete);
    }
}
