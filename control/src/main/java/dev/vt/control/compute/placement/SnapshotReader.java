package dev.vt.control.compute.placement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.apps.release.ReleaseImage.PlatformDigest;
import dev.vt.control.compute.policy.Policies;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeConditions;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.manifest.ProcessSpec;
import dev.vt.scheduler.view.BlockedView;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.FailureView;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.LabelTerm;
import dev.vt.scheduler.view.NodeHealth;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.OrgView;
import dev.vt.scheduler.view.PlacementRules;
import dev.vt.scheduler.view.Policy;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.RespreadView;
import dev.vt.scheduler.view.RestartPolicy;
import dev.vt.scheduler.view.RolloutRules;
import dev.vt.scheduler.view.Snapshot;
import dev.vt.scheduler.view.VolumeView;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Reads the planner's snapshot from the core views. Thread-safe. */
final class SnapshotReader {
    private static final Duration BOOT_FAILURE_WINDOW = Duration.ofMinutes(10);

    private final EffectiveProcess processes;
    private final SchedulerSettings settings;
    private final VolumeLookup volumes;
    private final VmLookup vms;
    private final NodeConditions conditions;

    SnapshotReader(
            EffectiveProcess processes,
            SchedulerSettings settings,
            VolumeLookup volumes,
            VmLookup vms,
            NodeConditions conditions) {
        this.conditions = conditions;
        this.vms = vms;
        this.volumes = volumes;
        this.processes = processes;
        this.settings = settings;
    }

    /** Reads every group of the cluster. */
    PlannerInput all(Handle handle) {
        return read(handle, "");
    }

    /** Reads the groups of one environment, and all nodes. */
    PlannerInput env(Handle handle, String envId) {
        return read(handle, envId);
    }

    Set<String> lostNodes(Handle handle) {
        List<NodeView> nodes = nodes(handle, LogHead.read(handle).logTime());
        boolean massSuspicion = massSuspicion(nodes);
        return nodes.stream()
                .filter(node -> node.lost(massSuspicion))
                .map(NodeView::id)
                .collect(Collectors.toSet());
    }

    private record GroupRow(
            GroupFacts facts,
            String envName,
            int priority,
            boolean envDeleted,
            @Nullable Integer scale,
            @Nullable String specHash,
            @Nullable String secretsVersionId,
            Instant settledAt,
            @Nullable BlockedView blocked) {}

    private PlannerInput read(Handle handle, String envId) {
        LogHead head = LogHead.read(handle);
        Map<GroupKey, List<InstanceView>> instances = instances(handle, envId);
        Map<GroupKey, List<Failed>> failures = failures(handle, envId);
        Policies policies = Policies.read(handle);
        List<GroupView> groups = new ArrayList<>();
        Map<GroupKey, GroupFacts> facts = new HashMap<>();
        for (GroupRow row : groups(handle, envId)) {
            GroupKey key = row.facts.key();
            List<InstanceView> members = instances.getOrDefault(key, List.of());
            if (row.envDeleted && members.isEmpty()) {
                continue;
            }
            facts.put(key, row.facts);
            groups.add(group(handle, row, members, failures.getOrDefault(key, List.of()), policies));
        }
        List<NodeView> nodes = nodes(handle, head.logTime());
        return new PlannerInput(
                Snapshot.of(nodes, groups, orgs(handle), volumes(handle, groups, envId), massSuspicion(nodes))
                        .with(
                                policies.selectVms() ? Residents.ofVms(vms.located(handle), policies) : List.of(),
                                respread(handle)),
                facts,
                head.logTime(),
                head.eventId());
    }

    private RespreadView respread(Handle handle) {
        return settings.respreadAfter()
                .map(delay -> new RespreadView(
                        Nodes.changedAt(handle).entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        node -> node.getValue().plus(delay))),
                        handle.createQuery(
                                        "SELECT env_id FROM deploy_targets WHERE status IN ('gated', 'queued', 'rolling')")
                                .mapTo(String.class)
                                .set()))
                .orElse(RespreadView.OFF);
    }

    /**
     * Returns the attached volumes, if any group needs them. When only one environment is read, each volume also names
     * the instance of another environment that holds it.
     */
    private List<VolumeView> volumes(Handle handle, List<GroupView> groups, String envId) {
        if (groups.stream()
                .noneMatch(group -> group.spec() != null && group.spec().inPlace())) {
            return List.of();
        }
        Map<String, String> holders = new HashMap<>();
        if (!envId.isEmpty()) {
            handle.createQuery("""
                            SELECT d.id, d.mounts FROM instances_desired d JOIN instances_status s ON s.id = d.id
                            WHERE NOT d.finished AND d.mounts <> '[]' AND d.env_id <> :env AND s.status <> 'stopped'""")
                    .bind("env", envId)
                    .map((row, context) -> {
                        String id = row.getString("id");
                        mountIds(row).forEach(volume -> holders.put(volume, id));
                        return id;
                    })
                    .list();
        }
        return volumes.attached(handle).stream()
                .map(volume -> new VolumeView(
                        volume.id(), volume.homeNodeId(), volume.usable(), volume.moving(), holders.get(volume.id())))
                .toList();
    }

    private static List<String> mountIds(ResultSet row) throws SQLException {
        return InstanceRows.mounts(row.getString("mounts")).stream()
                .map(WorkloadSpec.Mount::volumeId)
                .toList();
    }

    private static List<OrgView> orgs(Handle handle) {
        return Quotas.limited(handle).entrySet().stream()
                .map(org -> new OrgView(
                        org.getKey(), org.getValue().limits(), org.getValue().usage()))
                .toList();
    }

    /**
     * Whether more than one node, and more than the configured percentage, is suspect. That suggests a network fault.
     */
    private boolean massSuspicion(List<NodeView> nodes) {
        long silent = nodes.stream()
                .filter(node -> node.health() == NodeHealth.SUSPECT)
                .count();
        long watched = nodes.stream()
                .filter(node -> node.state() == NodeState.ACTIVE || node.state() == NodeState.DRAINING)
                .count();
        return silent > 1 && silent * 100 > watched * settings.massSuspicionPercent();
    }

    private List<GroupRow> groups(Handle handle, String envId) {
        Map<String, List<WorkloadSpec.Mount>> mounts = volumes.mounts(handle, envId);
        return handle.createQuery("""
                        SELECT g.*, e.org_id, e.project_id, e.app_id, e.priority, e.deleted
                        FROM groups g JOIN env_placement e ON e.env_id = g.env_id
                        WHERE :env = '' OR g.env_id = :env ORDER BY g.env_id, g.process_type""")
                .bind("env", envId)
                .map((row, context) -> groupRow(row, mounts))
                .list();
    }

    private static GroupRow groupRow(ResultSet row, Map<String, List<WorkloadSpec.Mount>> mounts) throws SQLException {
        GroupKey key = new GroupKey(row.getString("env_id"), row.getString("process_type"));
        Owner owner =
                new Owner(row.getString("org_id"), row.getString("project_id"), row.getString("app_id"), key.envId());
        String reason = row.getString("blocked_reason");
        GroupFacts facts = new GroupFacts(
                key,
                owner,
                row.getString("release_id"),
                row.getString("deploy_id"),
                row.getLong("deploy_event_id"),
                row.getLong("last_event_id"),
                mounts.getOrDefault(key.envId() + "/" + key.processType(), List.of()));
        return new GroupRow(
                facts,
                row.getString("env_name"),
                row.getInt("priority"),
                row.getBoolean("deleted"),
                row.getObject("scale", Integer.class),
                row.getString("spec_hash"),
                row.getString("secrets_version_id"),
                AggregateRow.instant(row, "settled_at"),
                reason == null
                        ? null
                        : new BlockedView(reason, row.getInt("blocked_wanted"), row.getInt("blocked_placed")));
    }

    private GroupView group(
            Handle handle, GroupRow row, List<InstanceView> members, List<Failed> failures, Policies policies) {
        Optional<EffectiveProcess.Found> found = row.facts.releaseId() == null || row.specHash == null
                ? Optional.empty()
                : processes.find(
                        handle,
                        row.facts.releaseId(),
                        row.envName,
                        row.facts.key().processType());
        List<FailureView> counted = failures.stream()
                .filter(failed -> failed.specHash.equals(row.specHash) && !failed.at.isBefore(row.settledAt))
                .map(failed -> new FailureView(failed.instanceId, failed.nodeId, failed.at, failed.reason))
                .toList();
        // A scheduled process runs as tasks only, whatever scale it had before.
        boolean scheduled = found.map(process -> process.process().schedule()).isPresent();
        Integer scale = scheduled ? Integer.valueOf(0) : row.scale;
        Policy policy = policies.named(
                found.map(process -> process.process().placement().policy()).orElse(null));
        return new GroupView(
                row.facts.key(),
                Objects.requireNonNullElse(row.facts.owner().orgId(), ""),
                policy.equals(Policy.NONE) ? row.priority : policy.priority(),
                found.map(process -> spec(row, process, policy)).orElse(null),
                scale == null ? OptionalInt.empty() : OptionalInt.of(scale),
                found.map(process -> process.process().scaling().min()).orElse(0),
                row.envDeleted,
                members,
                counted,
                row.blocked);
    }

    private GroupSpec spec(GroupRow row, EffectiveProcess.Found found, Policy policy) {
        ProcessSpec process = found.process();
        return new GroupSpec(
                Objects.requireNonNull(row.specHash),
                Objects.requireNonNull(row.facts.releaseId()),
                row.secretsVersionId,
                row.facts.deployId(),
                null,
                architectures(found),
                List.of(),
                resources(process),
                placement(process.placement(), policy),
                policy.strategyOr(settings.strategy()),
                new RolloutRules(
                        process.deploy().maxSurge(),
                        process.deploy().maxUnavailable(),
                        process.deploy().startupTimeoutSeconds(),
                        process.deploy().progressTimeoutSeconds(),
                        process.deploy().minReadySeconds()),
                RestartPolicy.of(process.restart().policy()),
                row.facts.mounts().stream().map(WorkloadSpec.Mount::volumeId).toList(),
                process.stop().graceSeconds(),
                process.secretsRequired() && row.secretsVersionId == null);
    }

    static List<String> architectures(EffectiveProcess.Found found) {
        return found.platforms().stream()
                .filter(platform -> platform.os().equals("linux"))
                .map(PlatformDigest::arch)
                .sorted()
                .toList();
    }

    static Resources resources(ProcessSpec process) {
        ProcessSpec.Resources asked = process.resources();
        return new Resources(asked.cpuMillis(), asked.memoryBytes(), asked.diskBytes());
    }

    static PlacementRules placement(ProcessSpec.Placement placement, Policy policy) {
        return new PlacementRules(
                placement.require().stream().map(LabelTerm::parse).toList(),
                placement.prefer().stream()
                        .map(each -> new PlacementRules.Preference(LabelTerm.parse(each.term()), each.weight()))
                        .toList(),
                placement.apart(),
                placement.together(),
                placement.spreadBy(),
                policy,
                null);
    }

    private static Map<GroupKey, List<InstanceView>> instances(Handle handle, String envId) {
        Map<GroupKey, List<InstanceView>> out = new HashMap<>();
        handle.createQuery("""
                        SELECT d.*, s.status, s.reason_code AS status_reason, s.first_ready_at, s.ready_since, s.exit_code
                        FROM instances_desired d JOIN instances_status s ON s.id = d.id
                        WHERE NOT d.finished AND d.task_id IS NULL AND (:env = '' OR d.env_id = :env) ORDER BY d.id""")
                .bind("env", envId)
                .map((row, context) ->
                        Map.entry(new GroupKey(row.getString("env_id"), row.getString("process_type")), instance(row)))
                .forEach(entry -> out.computeIfAbsent(entry.getKey(), key -> new ArrayList<>())
                        .add(entry.getValue()));
        return out;
    }

    private static InstanceView instance(ResultSet row) throws SQLException {
        return new InstanceView(
                row.getString("id"),
                row.getString("node_id"),
                row.getString("group_spec_hash"),
                new Resources(
                        row.getLong("cpu_millis"),
                        row.getLong("memory_bytes") + row.getLong("overhead_bytes"),
                        row.getLong("disk_bytes")),
                mountIds(row),
                DesiredState.of(row.getString("desired_state")),
                AggregateRow.instant(row, "desired_since"),
                row.getString("desired_reason"),
                InstanceStatus.of(row.getString("status")),
                row.getString("status_reason"),
                AggregateRow.instant(row, "created_at"),
                AggregateRow.nullableInstant(row, "first_ready_at"),
                AggregateRow.nullableInstant(row, "ready_since"),
                row.getInt("drain_grace_seconds"),
                row.getString("status").equals(InstanceStatus.STOPPED.word()) && row.getInt("exit_code") != 0);
    }

    private record Failed(String instanceId, String nodeId, String specHash, Instant at, String reason) {}

    private static Map<GroupKey, List<Failed>> failures(Handle handle, String envId) {
        Map<GroupKey, List<Failed>> out = new HashMap<>();
        handle.createQuery("""
                        SELECT d.env_id, d.process_type, d.id, d.node_id, d.group_spec_hash, d.desired_since, s.reason_code
                        FROM instances_desired d
                          JOIN instances_status s ON s.id = d.id
                          JOIN groups g ON g.env_id = d.env_id AND g.process_type = d.process_type
                            AND g.spec_hash = d.group_spec_hash AND d.desired_since >= g.settled_at
                        WHERE d.desired_reason = :reason AND (:env = '' OR d.env_id = :env) ORDER BY d.desired_since, d.id""")
                .bind("reason", Reasons.INSTANCE_FAILED)
                .bind("env", envId)
                .map((row, context) -> Map.entry(
                        new GroupKey(row.getString(1), row.getString(2)),
                        new Failed(
                                row.getString(3),
                                row.getString(4),
                                row.getString(5),
                                AggregateRow.instant(row, "desired_since"),
                                Objects.requireNonNullElse(row.getString(7), Reasons.STARTUP_TIMEOUT))))
                .forEach(entry -> out.computeIfAbsent(entry.getKey(), key -> new ArrayList<>())
                        .add(entry.getValue()));
        return out;
    }

    /** Returns all nodes with their reserved resources. */
    List<NodeView> nodes(Handle handle, Instant now) {
        Map<String, Usage> usage = handle.createQuery("""
                        SELECT r.*,
                          (SELECT count(*) FROM instances_status s JOIN instances_desired d ON d.id = s.id
                           WHERE s.failed_at > :since AND d.node_id = r.node_id) AS boot_failures
                        FROM node_reservations r""")
                .bind("since", now.minus(BOOT_FAILURE_WINDOW).atOffset(ZoneOffset.UTC))
                .map((row, context) -> usage(row))
                .collect(Collectors.toMap(Usage::nodeId, each -> each));
        Map<String, Resources> incoming = vms.incoming(handle);
        Map<String, List<String>> held = heldAddresses(handle, usage.values());
        return Nodes.all(handle).stream()
                .flatMap(node -> Stream.ofNullable(usage.get(node.id())).map(used -> node(node, used, held)))
                .map(node -> incoming.containsKey(node.id()) ? node.plus(incoming.get(node.id()), 1) : node)
                .toList();
    }

    /** Returns the addresses in use by block, or none while no node's IPv4 addresses are close to repeating. */
    private static Map<String, List<String>> heldAddresses(Handle handle, Collection<Usage> nodes) {
        return nodes.stream().noneMatch(node -> AddressBlocks.mayRepeat(node.nextAddress()))
                ? Map.of()
                : handle.createQuery("SELECT address FROM ipam WHERE released_at IS NULL")
                        .mapTo(String.class)
                        .collect(Collectors.groupingBy(AddressBlocks::ofGuest));
    }

    private record Usage(String nodeId, Resources reserved, int instances, int bootFailures, long nextAddress) {}

    private static Usage usage(ResultSet row) throws SQLException {
        return new Usage(
                row.getString("node_id"),
                new Resources(
                        row.getLong("reserved_cpu_millis"),
                        row.getLong("reserved_memory_bytes"),
                        row.getLong("reserved_disk_bytes")),
                row.getInt("instances"),
                row.getInt("boot_failures"),
                row.getLong("next_address"));
    }

    private static NodeView.DriverView driver(JsonNode reported) {
        String name =
                reported.isTextual() ? reported.asText() : reported.path("name").asText();
        int disks = reported.path("max_disks").asInt();
        // The root image and the scratch disk take two slots. A driver that reports no disk limit has none.
        return new NodeView.DriverView(
                name, reported.path("overhead_bytes").asLong(), disks == 0 ? Integer.MAX_VALUE : disks - 2);
    }

    /** Returns the capabilities that at least one of the node's drivers has. */
    private static List<String> capabilities(JsonNode inventory) {
        return inventory
                .path("drivers")
                .valueStream()
                .flatMap(driver -> driver.path("capabilities").valueStream())
                .map(JsonNode::asText)
                .distinct()
                .sorted()
                .toList();
    }

    private NodeView node(Node node, Usage usage, Map<String, List<String>> held) {
        JsonNode inventory = node.inventoryJson();
        String arch = inventory.path("arch").asText();
        Map<String, String> labels = new HashMap<>(node.labels());
        labels.putIfAbsent("arch", arch);
        List<NodeView.DriverView> drivers = new ArrayList<>();
        inventory.path("drivers").forEach(driver -> drivers.add(driver(driver)));
        return new NodeView(
                node.id(),
                node.name(),
                NodeState.of(node.state().wire()),
                NodeHealth.of(node.health().wire()),
                conditions.flapping(node.id()),
                conditions.clockSkew(node.id()),
                // Only an operator's fence. A lease fence stops HA VMs, and instances keep using their volumes.
                node.fenced(),
                node.drainForced(),
                labels,
                arch,
                drivers,
                capabilities(inventory),
                new Resources(
                        inventory.path("cpu_millis").asLong(),
                        inventory.path("memory_bytes").asLong(),
                        inventory.path("disk_bytes").asLong()),
                usage.reserved(),
                usage.instances(),
                usage.bootFailures(),
                AddressBlocks.from(node.overlayIpv6(), usage.nextAddress(), held));
    }
}
