package dev.vt.control;

import dev.vt.control.audit.ReadAudits;
import dev.vt.control.auth.TokenAuthenticator;
import dev.vt.control.authority.AuthorityFeature;
import dev.vt.control.authority.AuthorityFollowers;
import dev.vt.control.certificate.EdgeDelivery;
import dev.vt.control.config.ConfigEdits;
import dev.vt.control.config.ConfigWatch;
import dev.vt.control.edge.EdgeFeature;
import dev.vt.control.edge.EdgePresence;
import dev.vt.control.edge.Edges;
import dev.vt.control.egress.EgressFeature;
import dev.vt.control.egress.EgressTraffic;
import dev.vt.control.enrollment.EnrollmentFeature;
import dev.vt.control.env.Env;
import dev.vt.control.env.Envs;
import dev.vt.control.exec.ExecFeature;
import dev.vt.control.exec.ExecRelays;
import dev.vt.control.exec.ExecTarget;
import dev.vt.control.feature.Feature;
import dev.vt.control.http.OrgScope;
import dev.vt.control.ipv4.Ipv4Addresses;
import dev.vt.control.log.LogFeature;
import dev.vt.control.log.LogForwarding;
import dev.vt.control.log.LogGauges;
import dev.vt.control.log.LogQueries;
import dev.vt.control.network.NetworkWatch;
import dev.vt.control.network.NodeNetworks;
import dev.vt.control.network.OverlayFeature;
import dev.vt.control.network.OverlayGauges;
import dev.vt.control.node.Heartbeats;
import dev.vt.control.node.KernelRollback;
import dev.vt.control.node.NodeConditions;
import dev.vt.control.node.NodeFeature;
import dev.vt.control.node.Nodes;
import dev.vt.control.node.StartGauges;
import dev.vt.control.placement.Instances;
import dev.vt.control.placement.PlacementFeature;
import dev.vt.control.placement.StatusReports;
import dev.vt.control.placement.TaskCommands;
import dev.vt.control.plane.PlaneServer;
import dev.vt.control.registry.NodePulls;
import dev.vt.control.registry.Registries;
import dev.vt.control.secret.SecretDelivery;
import dev.vt.control.server.ControlStore;
import dev.vt.control.task.Tasks;
import dev.vt.control.vm.VmOperations;
import dev.vt.control.vm.VmReports;
import dev.vt.control.vm.Vms;
import dev.vt.control.vm.VmsOfNode;
import dev.vt.control.volume.PoolGauges;
import dev.vt.control.volume.VolumeReports;
import dev.vt.control.volume.Volumes;
import dev.vt.control.volume.VolumesOfNode;
import dev.vt.control.volumejob.JobReports;
import dev.vt.control.volumejob.VolumeJobs;
import java.util.List;

/** Nodes and edges, what runs on them, and the streams between them and this server. */
final class Fleet {
    private final Core core;
    private final ServerGroup group;
    final Nodes nodes;
    final Edges edges;
    final Instances instances;
    final Envs envs;
    final Volumes volumes;
    final VolumeJobs jobs;
    final Vms vms;
    final VmOperations vmOperations;
    final PlacementFeature placement;
    final Tasks tasks;
    final AuthorityFollowers followers;
    final PlaneServer planes;
    final ExecFeature exec;
    private final Heartbeats heartbeats;
    final EdgePresence presence;
    private final NodeNetworks networks;
    private final NetworkWatch watch;
    private final ExecRelays execs;
    final LogQueries logs;

    /**
     * @param secretDelivery what instances are given
     * @param registries from where nodes pull what was pushed here
     */
    Fleet(Core core, ServerGroup group, SecretDelivery secretDelivery, Registries registries) {
        this.core = core;
        this.group = group;
        ControlStore store = core.store;
        this.nodes = new Nodes(store, core.system);
        this.edges = new Edges(store, core.system);
        this.heartbeats = new Heartbeats(core.clock, () -> core.config.get().detection());
        this.presence = new EdgePresence(core.clock);
        this.followers = new AuthorityFollowers(
                store,
                nodes,
                edges,
                heartbeats,
                presence,
                core.authorities::inForce,
                group.comparison()::followers,
                core.serverId);
        this.instances = new Instances(store, core.system);
        this.envs = new Envs(store);
        this.volumes = new Volumes(
                store,
                instances,
                heartbeats,
                () -> core.config.get().storage(),
                store::featureLevel,
                VolumeJobs::recovery);
        this.jobs = new VolumeJobs(
                store,
                volumes,
                core.clusters,
                () -> store.read(ConfigWatch::asOf),
                secretDelivery::bundle,
                core.options.keys(),
                core.random);
        TaskCommands taskCommands = new TaskCommands(store, core.options.keys());
        this.placement = new PlacementFeature(
                core.mutations,
                core.system,
                store,
                envs,
                instances,
                taskCommands,
                heartbeats,
                core.config,
                core.clock,
                core.ids);
        this.tasks = new Tasks(store, taskCommands, instances, placement.tasks());
        this.vms = new Vms(store, store::featureLevel);
        this.vmOperations = new VmOperations(store);
        this.networks = new NodeNetworks(
                store,
                core.clusters,
                core.servers,
                placement.members(),
                () -> core.config.get().network());
        this.watch = new NetworkWatch(
                store,
                nodes,
                heartbeats,
                new Ipv4Addresses(store),
                () -> core.config.get().network(),
                core.clock);
        this.planes = new PlaneServer(sources(secretDelivery, registries));
        this.execs = new ExecRelays(planes);
        this.logs = new LogQueries(planes, core.ids);
        this.exec = new ExecFeature(
                core.mutations,
                core.system,
                store,
                core.options.keys(),
                instances,
                id -> vms.find(id).map(Planes::execTarget),
                planes,
                execs,
                (org, env) ->
                        envs.find(new OrgScope(org), env).map(Env::guarded).orElse(true),
                () -> core.config.get().limits(),
                new TokenAuthenticator(store, core.clock),
                secretDelivery::bundle,
                group.execServers(),
                group.leadership(),
                core.serverId,
                core.random,
                core.clock);
    }

    private PlaneServer.Wiring sources(SecretDelivery secretDelivery, Registries registries) {
        ControlStore store = core.store;
        VmReports vmReports = new VmReports(vms, vmOperations, core.system, this::appends);
        Planes.Machines machines = new Planes.Machines(store);
        LogForwarding forwarding =
                new LogForwarding(() -> store.read(ConfigWatch::asOf).logs().forwarders(), secretDelivery);
        return new PlaneServer.Wiring(
                store,
                core.clusters,
                nodes,
                heartbeats,
                edges,
                presence,
                new Planes.Assignments(placement.nodePlans(), envs, forwarding, store),
                networks,
                new StatusReports(instances, this::appends, core.metrics, core.clock),
                new Planes.Storage(store, jobs),
                new Planes.StorageReports(
                        new VolumeReports(volumes, core.system, this::appends),
                        new JobReports(jobs, core.system, this::appends, core.metrics),
                        vmReports),
                machines,
                vmReports,
                new Planes.RouteTable(store),
                new EdgeDelivery(store, core.system, core.options.keys()),
                new Planes.SecretFiles(instances, secretDelivery, forwarding, core.system, core.metrics),
                new NodePulls(registries, node -> Planes.workloads(placement.nodePlans(), machines, node))::answer,
                new Planes.JobKeys(jobs, core.system),
                vmOperations::isParty,
                this::execs,
                this::logs,
                core.authorities,
                core.ids,
                core.clock);
    }

    /** Whether this server takes reports by itself: every server hears every node, and one is enough to write it down. */
    private boolean appends() {
        return group.leadership().executes();
    }

    private ExecRelays execs() {
        return execs;
    }

    private LogQueries logs() {
        return logs;
    }

    /** What is measured each time somebody asks. */
    Runnable gauges() {
        Runnable overlay = new OverlayGauges(core.metrics, core.store, nodes, heartbeats, watch);
        Runnable lines = new LogGauges(core.metrics, nodes, heartbeats);
        Runnable starts = new StartGauges(core.metrics, nodes, heartbeats);
        Runnable pools = new PoolGauges(core.metrics, volumes);
        return () -> {
            pools.run();
            overlay.run();
            lines.run();
            starts.run();
        };
    }

    /** The nouns of it, in the order of their core views. */
    List<Feature> features() {
        ControlStore store = core.store;
        ReadAudits readAudits = new ReadAudits(core.system);
        return List.of(
                new NodeFeature(
                        core.mutations,
                        store,
                        nodes,
                        heartbeats,
                        new NodeConditions(
                                core.clock, heartbeats, () -> core.config.get().detection()),
                        planes::isConnected,
                        group.comparison()::isHeardElsewhere,
                        List.of(placement.tenants(), new VolumesOfNode(volumes, store), new VmsOfNode(store)),
                        () -> core.config.get().detection(),
                        () -> core.config.get().network(),
                        core.clock),
                new EdgeFeature(core.mutations, store, edges, presence, core.clock),
                new AuthorityFeature(
                        core.mutations,
                        core.system,
                        store,
                        core.clusters,
                        followers,
                        core.options.keys(),
                        () -> core.config.get().certificates(),
                        core.clock),
                new EgressFeature(
                        core.mutations,
                        store,
                        envs,
                        new EgressTraffic(nodes, heartbeats),
                        () -> core.config.get().network()),
                new OverlayFeature(
                        store,
                        core.system,
                        nodes,
                        heartbeats,
                        instances,
                        networks,
                        watch,
                        () -> core.config.get().network(),
                        core.clock),
                new EnrollmentFeature(core.mutations, store, group.isRaft(), core.clock, core.random),
                placement,
                exec,
                new KernelRollback(new ConfigEdits(store, core.clusters), heartbeats, core.system),
                new LogFeature(
                        instances,
                        logs,
                        (org, env) -> envs.find(new OrgScope(org), env).isPresent(),
                        id -> vms.find(id).map(Planes::execTarget).map(ExecTarget::nodeId),
                        (call, env) -> envs.find(call.org(), env)
                                .filter(Env::guarded)
                                .ifPresent(guarded -> readAudits.record(call, "log.read", env)),
                        () -> core.config.get().limits(),
                        core.clock));
    }
}
