package dev.vt.control.compute.placement;

import dev.vt.api.node.RunOnce;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.compute.instance.GroupFacts;
import dev.vt.control.compute.instance.GroupReader;
import dev.vt.control.compute.instance.Instance;
import dev.vt.control.compute.instance.InstanceEvent;
import dev.vt.control.compute.instance.InstanceQueries;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.policy.Policies;
import dev.vt.control.compute.policy.SchedulerSettings;
import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.Digests;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.manifest.ProcessSpec;
import dev.vt.scheduler.Planner;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.Policy;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.RestartPolicy;
import dev.vt.scheduler.view.RolloutRules;
import dev.vt.scheduler.view.VolumeView;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Places, allocates and stops the instances of tasks. They take capacity, quota and an address as any instance does, but belong
 * to no group: the scheduler neither counts nor replaces them. Thread-safe.
 */
public final class TaskInstances {
    /**
     * A task that needs an instance.
     *
     * @param envName selects the manifest's overrides
     * @param rescue whether it takes the private volumes of its process
     */
    public record Wanted(
            String taskId, Owner owner, String releaseId, String envName, String processType, boolean rescue) {}

    /**
     * A placement for a task, with the version of the secrets that was current when it was computed.
     *
     * @param rescued the group whose volumes the task takes
     */
    public record Offer(
            Placement placement,
            @Nullable String secretsVersionId,
            @Nullable GroupFacts rescued) {
        Offer(Placement placement, @Nullable String secretsVersionId) {
            this(placement, secretsVersionId, null);
        }
    }

    private final StateReader state;
    private final SnapshotReader snapshots;
    private final EffectiveProcess processes;
    private final SchedulerSettings settings;
    private final MemoryGuard memory;

    TaskInstances(
            StateReader state,
            SnapshotReader snapshots,
            EffectiveProcess processes,
            SchedulerSettings settings,
            MemoryGuard memory) {
        this.memory = memory;
        this.state = state;
        this.snapshots = snapshots;
        this.processes = processes;
        this.settings = settings;
    }

    /** Finds a node by the placement rules of the task's process. Reserves nothing. */
    public Offer place(Wanted task) {
        return state.read(handle -> {
            String envId = Objects.requireNonNull(task.owner().envId());
            String secrets = InstanceQueries.secretsVersion(handle, envId).orElse(null);
            Optional<EffectiveProcess.Found> found =
                    processes.find(handle, task.releaseId(), task.envName(), task.processType());
            if (found.isEmpty()) {
                return new Offer(new Placement.Blocked("process_missing", "the release has no such process"), secrets);
            }
            PlannerInput input = snapshots.env(handle, envId);
            GroupFacts rescued = task.rescue() ? input.groups().get(new GroupKey(envId, task.processType())) : null;
            List<String> volumeIds =
                    mounts(rescued).stream().map(WorkloadSpec.Mount::volumeId).toList();
            if (volumeIds.stream()
                    .flatMap(id -> input.snapshot().volume(id).stream())
                    .anyMatch(VolumeView::moving)) {
                return new Offer(new Placement.Blocked(Reasons.VOLUME_MOVING, "a volume is being moved"), secrets);
            }
            GroupSpec spec = spec(
                    task,
                    volumeIds,
                    found.get(),
                    secrets,
                    Policies.read(handle)
                            .named(found.get().process().placement().policy()));
            List<InstanceView> siblings = input.snapshot()
                    .group(new GroupKey(envId, task.processType()))
                    .map(GroupView::instances)
                    .orElse(List.of());
            GroupView group = new GroupView(
                    new GroupKey(envId, task.taskId()),
                    Objects.requireNonNull(task.owner().orgId()),
                    0,
                    spec,
                    OptionalInt.of(1),
                    1,
                    false,
                    siblings,
                    List.of(),
                    null,
                    List.of(),
                    found.get().process().regions());

            return new Offer(
                    new Planner().placeTask(input.snapshot(), settings.get(), input.logTime(), group, spec),
                    secrets,
                    rescued);
        });
    }

    private static List<WorkloadSpec.Mount> mounts(@Nullable GroupFacts rescued) {
        return rescued == null ? List.of() : rescued.mounts();
    }

    private GroupSpec spec(
            Wanted task,
            List<String> volumeIds,
            EffectiveProcess.Found found,
            @Nullable String secretsVersionId,
            Policy policy) {
        ProcessSpec process = found.process();
        return new GroupSpec(
                "",
                task.releaseId(),
                secretsVersionId,
                null,
                null,
                GroupReader.architectures(found),
                GroupReader.capabilities(process, List.of(RunOnce.CAPABILITY)),
                GroupReader.resources(process),
                GroupReader.placement(process.placement(), policy),
                policy.strategyOr(settings.strategy()),
                RolloutRules.DEFAULT,
                RestartPolicy.NEVER,
                volumeIds,
                process.stop().graceSeconds(),
                process.secretsRequired() && secretsVersionId == null);
    }

    /** Adds the allocation to the draft and returns the id of the instance. */
    public String allocate(Draft draft, Wanted task, Placement.Placed placed, Offer offer) {
        if (offer.rescued() instanceof GroupFacts group) {
            draft.require(group.unchanged());
        }
        String id = draft.newId("inst");
        AggregateKey key = Instances.key(id);
        Resources reserved = placed.reserved();
        memory.preconditions(Map.of(placed.nodeId(), reserved.memoryBytes())).forEach(draft::require);
        draft.expect(key, 0)
                .require(
                        new Precondition.Claim(Instances.ADDRESS_SCOPE, placed.address(), key),
                        ErrorCode.ADDRESS_IN_USE,
                        "another instance took the address")
                .require(Quotas.more(
                        Objects.requireNonNull(task.owner().orgId()),
                        Map.of(
                                Dimension.MAX_INSTANCES, 1L,
                                Dimension.MAX_TOTAL_MEMORY_BYTES, reserved.memoryBytes(),
                                Dimension.MAX_TOTAL_CPU_MILLIS, reserved.cpuMillis())));
        append(
                draft,
                id,
                task.owner(),
                new InstanceEvent.Allocated(
                        task.processType(),
                        placed.nodeId(),
                        placed.driver(),
                        task.releaseId(),
                        offer.secretsVersionId(),
                        null,
                        Digests.ofJson(Json.object().put("task_id", task.taskId())),
                        placed.address(),
                        InstanceEvent.Reserved.of(reserved, placed.overheadBytes()),
                        mounts(offer.rescued()),
                        new InstanceEvent.OfTask(task.taskId(), task.envName())));
        return id;
    }

    /** Adds the request to stop to the draft, unless it was made before. */
    public void stop(Draft draft, Instance instance, String reason) {
        if (instance.desired() != DesiredState.STOPPED) {
            draft.expect(Instances.key(instance.id()), instance.row().resourceVersion());
            append(
                    draft,
                    instance.id(),
                    instance.owner(),
                    new InstanceEvent.DesiredStateChanged(DesiredState.STOPPED, null, reason));
        }
    }

    /** Returns the nodes that the scheduler considers lost. */
    public Set<String> lostNodes() {
        return state.read(snapshots::lostNodes);
    }

    private static void append(Draft draft, String instanceId, Owner owner, InstanceEvent event) {
        draft.append(InstanceEvent.CODEC.encode(Instances.key(instanceId), owner, event));
    }
}
