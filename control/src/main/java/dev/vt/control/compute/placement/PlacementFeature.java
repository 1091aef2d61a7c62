package dev.vt.control.compute.placement;

import dev.vt.control.apps.env.Envs;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.NodeConditions;
import dev.vt.control.fleet.node.NodeWorkloads;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.History;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import dev.vt.kernel.IdSource;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Registers groups, instances, the scheduler and the deploy controller. Must be registered after the features whose
 * views its projections read: releases, secrets, nodes, VMs and volumes.
 */
public final class PlacementFeature implements Feature {
    private final VolumeLookup volumeLookup;
    private final VmLookup vmLookup;
    private final NodePlans nodePlans;
    private final EnvMembers members;
    private final VmPlacements vms;
    private final InstancePlacements instancePlacements;
    private final DeployFeasibility feasibility;
    private final TaskInstances tasks;
    private final ScheduledProcesses scheduled;
    private final NodeWorkloads tenants;
    private final GroupStatuses statuses;
    private final PlacementHandlers handlers;
    private final IpamHandlers addresses;
    private final SchedulerReconciler scheduler;
    private final DeployController deploys;

    public PlacementFeature(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            Envs envs,
            Instances instances,
            TaskCommands commands,
            VolumeLookup volumeLookup,
            VmLookup vmLookup,
            Heartbeats heartbeats,
            NodeConditions conditions,
            Supplier<ClusterConfig> config,
            Clock clock,
            IdSource ids) {
        this.volumeLookup = volumeLookup;
        this.vmLookup = vmLookup;
        EffectiveProcess processes = new EffectiveProcess();
        SchedulerSettings settings = new SchedulerSettings(config);
        SnapshotReader snapshots = new SnapshotReader(processes, settings, volumeLookup, vmLookup, conditions);
        this.nodePlans = new NodePlans(
                state, processes, commands::open, () -> settings.get().edgeDrainDelay());
        this.tasks = new TaskInstances(state, snapshots, processes, settings);
        this.scheduled = new ScheduledProcesses(state, processes);
        this.members = new EnvMembers(processes);
        MemoryGuard memory = new MemoryGuard(() -> state.read(vmLookup::incoming));
        this.vms = new VmPlacements(state, snapshots, settings, vmLookup, memory);
        this.instancePlacements = new InstancePlacements(state, snapshots, settings, clock);
        this.feasibility = new DeployFeasibility(state, snapshots, settings);
        this.tenants = new InstancesOfNode(state);
        this.statuses = new GroupStatuses(state, snapshots, clock, settings);
        this.handlers = new PlacementHandlers(mutations, state, envs, instances, statuses, scheduled);
        this.addresses = new IpamHandlers(mutations, state, new AddressLeaks(state, heartbeats), clock);
        this.scheduler = new SchedulerReconciler(state, snapshots, system, clock, ids, settings, memory);
        this.deploys = new DeployController(state, snapshots, statuses, system, clock, scheduler::passedEventId);
    }

    public NodePlans nodePlans() {
        return nodePlans;
    }

    public EnvMembers members() {
        return members;
    }

    public VmPlacements vms() {
        return vms;
    }

    public InstancePlacements instances() {
        return instancePlacements;
    }

    public DeployFeasibility feasibility() {
        return feasibility;
    }

    public TaskInstances tasks() {
        return tasks;
    }

    public ScheduledProcesses scheduled() {
        return scheduled;
    }

    public NodeWorkloads tenants() {
        return tenants;
    }

    public GroupStatuses statuses() {
        return statuses;
    }

    @Override
    public String name() {
        return "placement";
    }

    @Override
    public List<Endpoint> endpoints() {
        return Stream.concat(handlers.endpoints().stream(), addresses.endpoints().stream())
                .toList();
    }

    @Override
    public List<String> openApiFragments() {
        return List.of("placement", "ipam");
    }

    @Override
    public List<History> histories() {
        return InstanceRows.HISTORIES;
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(
                new PlacementProjection(volumeLookup),
                new ReservationProjection(vmLookup),
                new BackendProjection(),
                new DeployTargetProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        InstanceEvent.CODEC.register(schemas);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(scheduler, deploys);
    }
}
