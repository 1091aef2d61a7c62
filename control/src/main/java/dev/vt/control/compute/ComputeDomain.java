package dev.vt.control.compute;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.registry.NodePulls;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.config.section.LimitsSection;
import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.compute.disktransfer.DiskTransferFeature;
import dev.vt.control.compute.exec.ExecFeature;
import dev.vt.control.compute.exec.ExecRelays;
import dev.vt.control.compute.exec.ExecServers;
import dev.vt.control.compute.exec.ExecTarget;
import dev.vt.control.compute.exec.InstanceCommands;
import dev.vt.control.compute.ha.FenceHook;
import dev.vt.control.compute.ha.HaGauges;
import dev.vt.control.compute.ha.HaReconciler;
import dev.vt.control.compute.ha.HaStatuses;
import dev.vt.control.compute.instance.DeployLookup;
import dev.vt.control.compute.instance.InstanceGauges;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.instance.NodePlans;
import dev.vt.control.compute.instance.VolumeLookup;
import dev.vt.control.compute.instance.report.StatusReports;
import dev.vt.control.compute.log.LogFeature;
import dev.vt.control.compute.log.LogForwarding;
import dev.vt.control.compute.log.LogGauges;
import dev.vt.control.compute.log.LogQueries;
import dev.vt.control.compute.placement.PlacementFeature;
import dev.vt.control.compute.policy.PolicyFeature;
import dev.vt.control.compute.relocation.RelocationFeature;
import dev.vt.control.compute.task.TaskFeature;
import dev.vt.control.compute.task.TaskGauges;
import dev.vt.control.compute.task.Tasks;
import dev.vt.control.compute.usage.UsageFeature;
import dev.vt.control.compute.vm.PlacementVms;
import dev.vt.control.compute.vm.VmBackupLookup;
import dev.vt.control.compute.vm.VmGauges;
import dev.vt.control.compute.vm.VmOperations;
import dev.vt.control.compute.vm.VmReports;
import dev.vt.control.compute.vm.VmRestores;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.VmsOfNode;
import dev.vt.control.compute.vm.api.VmFeature;
import dev.vt.control.compute.vm.guest.UserDataVault;
import dev.vt.control.compute.vm.scheduling.VmMoves;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.DiskSpace;
import dev.vt.control.compute.vmnetwork.LanRequirements;
import dev.vt.control.compute.vmnetwork.NetworkFeature;
import dev.vt.control.compute.workload.TaskCommands;
import dev.vt.control.fleet.FleetDomain;
import dev.vt.control.fleet.node.NodeWorkloads;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.IamDomain;
import dev.vt.control.iam.audit.ReadAudits;
import dev.vt.control.transport.TransportDomain;
import dev.vt.control.transport.machineapi.NodeLinks;
import dev.vt.eventlog.Owner;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Wires the compute domain. */
public final class ComputeDomain {
    public final Instances instances;
    public final Tasks tasks;
    public final VmReports vmReports;
    public final ExecFeature exec;
    public final InstanceCommands commands;
    public final UsageFeature usage;
    /** Not among {@link #features}: its projections read the views of later domains, so it is registered last. */
    public final PlacementFeature placement;

    private final ClusterDomain cluster;
    private final ClusterDomain.Peers peers;
    private final ServerContext context;
    private final IamDomain iam;
    private final FleetDomain fleet;
    private final NodeLinks links;
    private final DiskSpace diskSpace;
    private final AppsDomain apps;
    public final Vms vms;
    public final VmRestores vmRestores;
    private final VmBackupLookup vmBackups;
    private final DeployLookup deploys;
    private final VmOperations vmOperations;
    private final UserDataVault userData;
    private final FenceHook fenceHook;
    private final HaStatuses haStatuses;
    private final ExecRelays execRelays;
    private final LogQueries logs;

    public ComputeDomain(
            ClusterDomain cluster,
            ClusterDomain.Peers peers,
            IamDomain iam,
            FleetDomain fleet,
            NodeLinks links,
            AppsDomain apps,
            ExecServers execServers,
            VolumeLookup volumes,
            DiskSpace diskSpace,
            FenceHook fenceHook,
            VmBackupLookup vmBackups,
            DeployLookup deploys,
            Function<String, Optional<ExecTarget>> snapshots) {
        this.deploys = deploys;
        this.vmBackups = vmBackups;
        this.cluster = cluster;
        this.peers = peers;
        this.context = cluster.context;
        this.iam = iam;
        this.fleet = fleet;
        this.links = links;
        this.diskSpace = diskSpace;
        this.apps = apps;
        StateReader state = context.state();
        TaskCommands taskCommands = new TaskCommands(state, cluster.keys);
        this.instances = new Instances(state, context.system());
        this.placement = new PlacementFeature(
                context.mutations(),
                context.system(),
                state,
                apps.envs,
                instances,
                taskCommands,
                volumes,
                new PlacementVms(),
                new LanRequirements(fleet.heartbeats),
                deploys,
                fleet.heartbeats,
                fleet.conditions,
                cluster.config,
                context.clock(),
                context.ids());
        this.tasks = new Tasks(state, taskCommands, instances, placement.tasks());
        this.fenceHook = fenceHook;
        this.haStatuses = new HaStatuses(vmBackups, () -> cluster.config.get().ha(), fenceHook, context.clock());
        this.vms = new Vms(
                state,
                cluster.store::featureLevel,
                vmBackups,
                haStatuses,
                () -> !cluster.committedConfig().backup().stores().isEmpty(),
                fleet.heartbeats,
                context.clock());
        this.vmRestores = new VmRestores(state);
        this.userData = new UserDataVault(state, cluster.keys, context.random());
        this.vmOperations = new VmOperations(state);
        this.vmReports = new VmReports(vms, vmOperations, context.system(), peers.role()::executes);
        this.usage = new UsageFeature(
                fleet.heartbeats, fleet.presence, apps.envs, instances, fleet.nodes, vms, state, context.clock());
        this.execRelays = new ExecRelays(links);
        this.commands = new InstanceCommands(execRelays, context.ids());
        this.logs = new LogQueries(links, context.ids());
        this.exec = new ExecFeature(
                context.mutations(),
                context.system(),
                state,
                cluster.keys,
                instances,
                this::execTarget,
                snapshots,
                links,
                execRelays,
                (org, env) ->
                        apps.envs.find(new OrgScope(org), env).map(Env::guarded).orElse(true),
                this::limits,
                iam.authenticator,
                apps.secretDelivery::bundle,
                execServers,
                peers.role(),
                cluster.serverId,
                context.random(),
                context.clock());
    }

    public List<Feature> features() {
        StateReader state = context.state();
        Mutations mutations = context.mutations();
        Envs envs = apps.envs;
        VmMoves moves = new VmMoves(state, vms, vmOperations, placement.vms(), diskSpace, fleet.heartbeats);
        return List.of(
                new PolicyFeature(
                        context,
                        policy -> Stream.concat(
                                        moves.using(policy).stream().map(name -> "VM " + name),
                                        placement.instances().using(policy).stream()
                                                .map(group ->
                                                        "process " + group.processType() + " of " + group.envId()))
                                .toList()),
                new RelocationFeature(context, moves, placement.instances(), cluster.config),
                new VmFeature(
                        mutations,
                        context.system(),
                        state,
                        vms,
                        vmOperations,
                        placement.vms(),
                        diskSpace,
                        moves,
                        links,
                        userData,
                        apps.images::resolveForOperator,
                        context.clock()),
                new DiskTransferFeature(
                        apps,
                        commands,
                        fleet.nodes,
                        vms,
                        vmOperations,
                        new ReadAudits(context.system()),
                        context.ids()),
                new HaReconciler(
                        context,
                        fleet.leases,
                        vms,
                        vmRestores,
                        haStatuses,
                        fenceHook,
                        () -> cluster.config.get().ha(),
                        cluster.metrics),
                new NetworkFeature(
                        mutations, state, vms, () -> cluster.clusters.require().ipv6Prefix()),
                new TaskFeature(new TaskFeature.Wiring(
                        mutations,
                        context.system(),
                        state,
                        envs,
                        apps.desired,
                        tasks,
                        placement,
                        logs,
                        apps.secretDelivery::bundle,
                        this::limits,
                        context.clock())),
                exec,
                usage,
                new LogFeature(
                        instances,
                        logs,
                        (org, env) -> envs.find(new OrgScope(org), env).isPresent(),
                        id -> execTarget(id).map(ExecTarget::nodeId),
                        (call, env) -> envs.find(call.org(), env)
                                .filter(Env::guarded)
                                .ifPresent(guarded -> iam.readAudits.record(call, "log.read", env)),
                        this::limits,
                        context.clock()));
    }

    public TransportDomain.ComputeSources sources() {
        NodePlans plans = placement.nodePlans();
        NodeVms nodeVms = new NodeVms(context.state(), vmBackups);
        LogForwarding forwarding =
                new LogForwarding(() -> cluster.committedConfig().logs().forwarders(), apps.secretDelivery);
        NodePulls pulls = new NodePulls(
                apps.registries,
                node -> Stream.concat(
                        plans.of(node).stream().flatMap(assignment -> Stream.ofNullable(assignment.workload())),
                        nodeVms.of(node).stream().flatMap(vm -> Stream.ofNullable(vm.spec()))));
        return new TransportDomain.ComputeSources(
                new NodeAssignments(plans, apps.envs, forwarding, context.state()),
                new StatusReports(
                        instances,
                        deploys,
                        peers.role()::executes,
                        cluster.metrics,
                        cluster.telemetry,
                        context.clock()),
                nodeVms,
                vmReports,
                new SecretFileDelivery(
                        instances,
                        apps.secretDelivery,
                        forwarding,
                        nodeVms,
                        userData,
                        context.system(),
                        cluster.metrics),
                pulls::answer,
                vmOperations::isParty,
                execRelays,
                logs);
    }

    public NodeWorkloads vmTenants() {
        return new VmsOfNode(context.state());
    }

    public List<ClusterCondition> conditions() {
        return context.state().read(vms::conditions);
    }

    public List<Runnable> gauges() {
        return List.of(
                new InstanceGauges(cluster.metrics, context.state()),
                new VmGauges(cluster.metrics, context.state(), vms),
                new HaGauges(cluster.metrics, context.state(), vms),
                new TaskGauges(cluster.metrics, context.state()),
                new LogGauges(cluster.metrics, fleet.nodes, fleet.heartbeats));
    }

    private LimitsSection limits() {
        return cluster.config.get().limits();
    }

    private Optional<ExecTarget> execTarget(String vmId) {
        return vms.find(vmId).map(vm -> {
            VmLocation place = vm.place();
            return new ExecTarget(
                    vm.id(),
                    Owner.NONE,
                    place == null ? "" : place.nodeId(),
                    vm.status() == VmStatus.RUNNING,
                    vm.status().word(),
                    vm.definition().image().firmware() != null);
        });
    }
}
