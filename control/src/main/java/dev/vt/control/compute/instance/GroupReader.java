package dev.vt.control.compute.instance;

import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.apps.release.ReleaseImage.PlatformDigest;
import dev.vt.control.compute.policy.Policies;
import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.RegionCounts;
import dev.vt.kernel.SharedVolumes;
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
import dev.vt.scheduler.view.PlacementRules;
import dev.vt.scheduler.view.Policy;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.RestartPolicy;
import dev.vt.scheduler.view.RolloutRules;
import dev.vt.scheduler.view.Strategy;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Reads groups and their instances in the form that the planner takes. Thread-safe. */
public final class GroupReader {
    private final EffectiveProcess processes;
    private final VolumeLookup volumes;
    private final Supplier<Strategy> defaultStrategy;

    public record Groups(List<GroupView> views, Map<GroupKey, GroupFacts> facts) {}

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

    public GroupReader(EffectiveProcess processes, VolumeLookup volumes, Supplier<Strategy> defaultStrategy) {
        this.processes = processes;
        this.volumes = volumes;
        this.defaultStrategy = defaultStrategy;
    }

    public Groups read(Handle handle, EnvSelection envs, Policies policies) {
        Map<GroupKey, List<InstanceView>> instances = instances(handle, envs);
        Map<GroupKey, List<Failed>> failures = failures(handle, envs);
        List<GroupView> groups = new ArrayList<>();
        Map<GroupKey, GroupFacts> facts = new HashMap<>();
        for (GroupRow row : groups(handle, envs)) {
            GroupKey key = row.facts.key();
            List<InstanceView> members = instances.getOrDefault(key, List.of());
            if (row.envDeleted && members.isEmpty()) {
                continue;
            }
            facts.put(key, row.facts);
            groups.add(group(handle, row, members, failures.getOrDefault(key, List.of()), policies));
        }
        return new Groups(groups, facts);
    }

    /** Maps each volume that a task, or an instance outside these environments, holds to that instance. */
    public static Map<String, String> volumeHoldersOutside(Handle handle, EnvSelection envs) {
        Map<String, String> holders = new HashMap<>();
        envs.bind(handle.createQuery("""
                        SELECT d.id, d.mounts FROM instances_desired d JOIN instances_status s ON s.id = d.id
                        WHERE NOT d.finished AND d.mounts <> '[]' AND s.status <> 'stopped'
                          AND (d.task_id IS NOT NULL OR NOT (:all OR d.env_id = ANY(:envs)))"""))
                .map((row, context) -> Map.entry(row.getString("id"), mountIds(row)))
                .forEach(instance -> instance.getValue().forEach(volume -> holders.put(volume, instance.getKey())));
        return holders;
    }

    private static List<String> mountIds(ResultSet row) throws SQLException {
        return InstanceRows.mounts(row.getString("mounts")).stream()
                .map(WorkloadSpec.Mount::volumeId)
                .toList();
    }

    private List<GroupRow> groups(Handle handle, EnvSelection envs) {
        Map<String, List<WorkloadSpec.Mount>> mounts = volumes.mounts(handle, envs);
        return envs.bind(handle.createQuery("""
                        SELECT g.*, e.org_id, e.project_id, e.app_id, e.priority, e.deleted
                        FROM groups g JOIN env_placement e ON e.env_id = g.env_id
                        WHERE :all OR g.env_id = ANY(:envs) ORDER BY g.env_id, g.process_type"""))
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
                row.blocked,
                found.map(process -> process.process().dependsOn()).orElse(List.of()),
                found.map(process -> process.process().regions()).orElse(RegionCounts.NONE));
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
                capabilities(process, process.sleepAfterSeconds() > 0 ? List.of(GroupSpec.SLEEP) : List.of()),
                resources(process),
                placement(process.placement(), policy),
                policy.strategyOr(defaultStrategy.get()),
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

    /** Adds the capabilities that both the instances and the tasks of a process need. */
    public static List<String> capabilities(ProcessSpec process, List<String> others) {
        List<String> all = new ArrayList<>(others);
        if (process.substituteSecrets()) {
            all.add(WorkloadSpec.Secrets.SUBSTITUTION_CAPABILITY);
        }
        if (process.sharesVolumes()) {
            all.add(SharedVolumes.CLIENT_CAPABILITY);
        } else if (process.servesVolumes() || !process.binds().isEmpty()) {
            all.add(SharedVolumes.BINDS_CAPABILITY);
        }
        if (process.settings().hasAliasesOrCopies()) {
            all.add(WorkloadSpec.STACK_CAPABILITY);
        }
        return all;
    }

    public static List<String> architectures(EffectiveProcess.Found found) {
        return found.platforms().stream()
                .filter(platform -> platform.os().equals("linux"))
                .map(PlatformDigest::arch)
                .sorted()
                .toList();
    }

    public static Resources resources(ProcessSpec process) {
        ProcessSpec.Resources asked = process.resources();
        return new Resources(asked.cpuMillis(), asked.memoryBytes(), asked.diskBytes());
    }

    public static PlacementRules placement(ProcessSpec.Placement placement, Policy policy) {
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

    private static Map<GroupKey, List<InstanceView>> instances(Handle handle, EnvSelection envs) {
        Map<GroupKey, List<InstanceView>> out = new HashMap<>();
        envs.bind(handle.createQuery("""
                        SELECT d.*, s.status, s.reason_code AS status_reason, s.first_ready_at, s.ready_since, s.exit_code
                        FROM instances_desired d JOIN instances_status s ON s.id = d.id
                        WHERE NOT d.finished AND d.task_id IS NULL AND (:all OR d.env_id = ANY(:envs)) ORDER BY d.id"""))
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

    private static Map<GroupKey, List<Failed>> failures(Handle handle, EnvSelection envs) {
        Map<GroupKey, List<Failed>> out = new HashMap<>();
        envs.bind(handle.createQuery("""
                        SELECT d.env_id, d.process_type, d.id, d.node_id, d.group_spec_hash, d.desired_since, s.reason_code
                        FROM instances_desired d
                          JOIN instances_status s ON s.id = d.id
                          JOIN groups g ON g.env_id = d.env_id AND g.process_type = d.process_type
                            AND g.spec_hash = d.group_spec_hash AND d.desired_since >= g.settled_at
                        WHERE d.desired_reason = :reason AND (:all OR d.env_id = ANY(:envs)) ORDER BY d.desired_since, d.id"""))
                .bind("reason", Reasons.INSTANCE_FAILED)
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
}
