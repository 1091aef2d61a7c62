package dev.vt.control.compute.placement;

import dev.vt.control.apps.env.Envs;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.compute.instance.AgentRefusals;
import dev.vt.control.compute.instance.BackendProjection;
import dev.vt.control.compute.instance.DeployLookup;
import dev.vt.control.compute.instance.EnvMembers;
import dev.vt.control.compute.instance.InstanceEvent;
import dev.vt.control.compute.instance.InstanceHandlers;
import dev.vt.control.compute.instance.InstanceRows;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.instance.NodePlans;
import dev.vt.control.compute.instance.PlacementProjection;
import dev.vt.control.compute.instance.ScheduledProcesses;
import dev.vt.control.compute.instance.SleepPools;
import dev.vt.control.compute.instance.SleepReports;
import dev.vt.control.compute.instance.VolumeLookup;
import dev.vt.control.compute.policy.SchedulerSettings;
import dev.vt.control.compute.reservation.AddressLeaks;
import dev.vt.control.compute.reservation.IpamHandlers;
import dev.vt.control.compute.reservation.ReservationProjection;
import dev.vt.control.compute.reservation.Reservations;
import dev.vt.control.compute.reservation.VmLookup;
import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.control.compute.workload.TaskCommands;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.NodeConditions;
import dev.vt.control.fleet.node.NodeWorkloads;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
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
 * Registers groups, instances, reservations and the scheduler. Must be registered after the features whose
 * views its projections read: releases, secrets, nodes, VMs and volumes.
 */
public final class PlacementFeature implements Feature {
    private final VolumeLookup volumeLookup;
    private final VmLookup vmLookup;
    private final NodePlans nodePlans;
    private final EnvMembers members;
    private final VmPlacements vms;
    private final WorkloadRegions regions;
    private final InstancePlacements instancePlacements;
    private final SnapshotReader snapshots;
    private final TaskInstances tasks;
    private final ScheduledProcesses scheduled;
    private final NodeWorkloads tenants;
    private final GroupStatuses statuses;
    private final PlacementHandlers handlers;
    private final InstanceHandlers instanceHandlers;
    private final AgentRefusals refusals;
    private final IpamHandlers addresses;
    private final SchedulerReconciler scheduler;

    public PlacementFeature(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            Envs envs,
            Instances instances,
            TaskCommands commands,
            VolumeLookup volumeLookup,
            VmLookup vmLookup,
            VmPlacements.Networks vmNetworks,
            DeployLookup deployLookup,
            Heartbeats heartbeats,
            NodeConditions conditions,
            Supplier<ClusterConfig> config,
            Clock clock,
            IdSource ids) {
        this.volumeLookup = volumeLookup;
        this.vmLookup = vmLookup;
        EffectiveProcess processes = new EffectiveProcess();
        SchedulerSettings settings = new SchedulerSettings(config);
        this.snapshots = new SnapshotReader(processes, settings, volumeLookup, vmLookup, deployLookup, conditions);
        this.nodePlans = new NodePlans(
                state, processes, commands::open, () -> settings.get().edgeDrainDelay());
        SleepPools pools = new SleepPools(processes);
        MemoryGuard memory = new MemoryGuard(
                () -> state.read(vmLookup::incoming), nodeId -> state.read(handle -> pools.of(handle, nodeId)));
        this.tasks = new TaskInstances(state, snapshots, processes, settings, memory);
        this.scheduled = new ScheduledProcesses(state, processes);
        this.members = new EnvMembers(processes);
        SleepReports sleep = new SleepReports(state, heartbeats);
        this.vms = new VmPlacements(state, snapshots, settings, vmLookup, memory, vmNetworks);
        this.instancePlacements = new InstancePlacements(state, snapshots, settings, clock);
        this.regions = new WorkloadRegions(state, snapshots, settings);
        this.tenants = new InstancesOfNode(state);
        this.statuses = new GroupStatuses(state, snapshots, clock, settings);
        this.handlers = new PlacementHandlers(state, envs, statuses, scheduled, sleep, deployLookup);
        this.refusals = new AgentRefusals(state, heartbeats);
        this.instanceHandlers = new InstanceHandlers(mutations, state, envs, instances, sleep, refusals);
        this.addresses = new IpamHandlers(mutations, state, new AddressLeaks(state, heartbeats), clock);
        this.scheduler = new SchedulerReconciler(state, snapshots, system, clock, ids, settings, memory);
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

    public WorkloadRegions regions() {
        return regions;
    }

    public SnapshotReader snapshots() {
        return snapshots;
    }

    /** Returns the newest event that a completed scheduler pass has seen. */
    public long passedEventId() {
        return scheduler.passedEventId();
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
        return Stream.of(instanceHandlers.endpoints(), handlers.endpoints(), addresses.endpoints())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public List<String> openApiFragments() {
        return List.of("placement", "ipam");
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(refusals.overview());
    }

    @Override
    public List<History> histories() {
        return List.of(InstanceRows.history(Reservations.DELETE_ADDRESS));
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(
                new PlacementProjection(volumeLookup), new ReservationProjection(vmLookup), new BackendProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        InstanceEvent.CODEC.register(schemas);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(scheduler);
    }
}
