package dev.vt.control.storage;

import dev.vt.backup.recovery.Catalog;
import dev.vt.control.apps.AppsDomain;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.compute.ComputeDomain;
import dev.vt.control.compute.exec.ExecTarget;
import dev.vt.control.compute.instance.RestoredInstances;
import dev.vt.control.compute.instance.VolumeLookup;
import dev.vt.control.compute.vm.RestoredVms;
import dev.vt.control.compute.vm.VmBackupLookup;
import dev.vt.control.compute.vmdisk.RestoredDisks;
import dev.vt.control.fleet.FleetDomain;
import dev.vt.control.fleet.node.NodeData;
import dev.vt.control.fleet.node.NodeWorkloads;
import dev.vt.control.fleet.recovery.Recoveries;
import dev.vt.control.fleet.recovery.RecoveryHold;
import dev.vt.control.framework.http.ClusterRole;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.storage.backuppolicy.BackupAdapter;
import dev.vt.control.storage.backuppolicy.BackupOverview;
import dev.vt.control.storage.backuppolicy.StoredPolicies;
import dev.vt.control.storage.disk.DiskFeature;
import dev.vt.control.storage.disk.NodeDisks;
import dev.vt.control.storage.move.VolumeMoveFeature;
import dev.vt.control.storage.orphan.OrphanFeature;
import dev.vt.control.storage.orphan.Workloads;
import dev.vt.control.storage.pool.PoolFeature;
import dev.vt.control.storage.pool.PoolGauges;
import dev.vt.control.storage.pool.Pools;
import dev.vt.control.storage.vmbackup.VmBackupAdapter;
import dev.vt.control.storage.vmbackup.VmBackupFeature;
import dev.vt.control.storage.vmbackup.VmBackupGauges;
import dev.vt.control.storage.vmbackup.VmBackupQueries;
import dev.vt.control.storage.vmbackup.VmBackupReports;
import dev.vt.control.storage.vmbackup.VmBackups;
import dev.vt.control.storage.volume.PlacementVolumes;
import dev.vt.control.storage.volume.RestoredVolumes;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.VolumeFeature;
import dev.vt.control.storage.volume.VolumeReports;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.control.storage.volume.VolumesOfNode;
import dev.vt.control.storage.volumebackup.BackupGauges;
import dev.vt.control.storage.volumebackup.BackupStores;
import dev.vt.control.storage.volumebackup.JobGauges;
import dev.vt.control.storage.volumebackup.JobReports;
import dev.vt.control.storage.volumebackup.LostVolumes;
import dev.vt.control.storage.volumebackup.TransferTargets;
import dev.vt.control.storage.volumebackup.VolumeBackupAdapter;
import dev.vt.control.storage.volumebackup.VolumeJobFeature;
import dev.vt.control.storage.volumebackup.VolumeJobs;
import dev.vt.control.transport.TransportDomain;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Wires the storage domain. */
public final class StorageDomain {
    public final Volumes volumes;
    public final RecoveryHold recoveryHold;

    /** Not among {@link #features}, whose reconcilers pause during a recovery. */
    public final OrphanFeature orphans;

    private final ClusterDomain cluster;
    private final ServerContext context;
    private final ComputeDomain compute;
    private final VolumeJobs jobs;
    private final FleetDomain fleet;
    private final Pools pools;
    private final NodeDisks disks;
    private final VmBackups vmBackups;
    private final VolumeBackupAdapter volumeAdapter;
    private final VmBackupAdapter vmAdapter;
    private final VolumeFeature volume;

    public StorageDomain(
            ClusterDomain cluster, FleetDomain fleet, AppsDomain apps, ComputeDomain compute, Pools pools) {
        this.fleet = fleet;
        this.pools = pools;
        this.disks = new NodeDisks(cluster.context.state(), cluster.context.system());
        this.cluster = cluster;
        this.context = cluster.context;
        this.compute = compute;
        this.volumes = new Volumes(
                context.state(),
                compute.instances,
                pools,
                () -> cluster.config.get().storage(),
                cluster.store::featureLevel,
                VolumeJobs::recovery,
                compute.placement.regions());
        this.jobs = new VolumeJobs(
                context.state(),
                volumes,
                cluster.clusters,
                cluster::committedConfig,
                apps.secretDelivery::bundle,
                cluster.keys,
                context.random());
        this.vmBackups = new VmBackups(
                context.state(),
                compute.vms,
                jobs.stores(),
                jobs.keys(),
                () -> cluster.clusters.require().id());
        this.volumeAdapter =
                new VolumeBackupAdapter(context.state(), volumes, jobs, new StoredPolicies(context.state()));
        this.vmAdapter = new VmBackupAdapter(context.state(), compute.vms, vmBackups, cluster::committedConfig);
        this.volume = new VolumeFeature(
                context.mutations(),
                context.system(),
                context.state(),
                apps.envs,
                volumes,
                compute.instances,
                apps.releases,
                apps.desired,
                apps.scales,
                () -> cluster.committedConfig().storage(),
                context.clock());
        Recoveries recoveries = new Recoveries(context.state());
        this.recoveryHold = new RecoveryHold(recoveries);
        this.orphans = new OrphanFeature(
                context,
                recoveries,
                new Workloads(
                        compute.vms,
                        new RestoredVms(context.state()),
                        nodeId -> compute.sources().vms().of(nodeId),
                        new RestoredInstances(context.state(), compute.instances),
                        new RestoredVolumes(volumes),
                        new RestoredDisks(context.state())));
    }

    /** Static because the compute domain, which needs it, is built before this one. */
    public static VolumeLookup volumeLookup() {
        return new PlacementVolumes();
    }

    public static Function<String, Optional<ExecTarget>> transferLookup(StateReader state) {
        return new TransferTargets(state)::find;
    }

    public static VmBackupLookup vmBackupLookup() {
        return new VmBackupQueries();
    }

    /** Static for the same reason. */
    public static Pools pools(ClusterDomain cluster, FleetDomain fleet) {
        return new Pools(
                cluster.context.state(),
                fleet.heartbeats,
                () -> cluster.config.get().storage(),
                Volumes::poolUsage);
    }

    /** @param sites from the sites domain, which is built after this one */
    public BackupOverview backupOverview(BackupAdapter sites) {
        return new BackupOverview(
                List.of(volumeAdapter, vmAdapter, sites),
                () -> cluster.committedConfig().backup(),
                context.clock());
    }

    public List<Feature> features() {
        StateReader state = context.state();
        Mutations mutations = context.mutations();
        SystemMutations system = context.system();
        Clock clock = context.clock();
        return List.of(
                volume,
                new PoolFeature(mutations, state, pools, fleet.nodes, fleet.heartbeats),
                new DiskFeature(mutations, state, pools, compute.vms),
                new VolumeJobFeature(mutations, system, state, volumes, jobs, volumeAdapter, compute.vms, clock),
                new VmBackupFeature(
                        context,
                        vmBackups,
                        vmAdapter,
                        compute.vms,
                        compute.vmRestores,
                        cluster::committedConfig,
                        cluster.metrics),
                new VolumeMoveFeature(
                        mutations,
                        system,
                        state,
                        volumes,
                        jobs,
                        volume.replacement(),
                        compute.placement.statuses(),
                        clock));
    }

    /** @param role every server receives every report; only the one that executes writes stores it */
    public TransportDomain.StorageSources sources(ClusterRole role) {
        return new TransportDomain.StorageSources(
                new NodeStorage(context.state(), jobs),
                new StorageReports(
                        disks,
                        role::executes,
                        new VolumeReports(volumes, context.system(), role::executes),
                        new JobReports(jobs, context.system(), role::executes, cluster.metrics),
                        compute.vmReports,
                        new VmBackupReports(vmBackups, compute.vms, context.system(), role::executes, cluster.metrics)),
                new BackupKeyDelivery(jobs, vmBackups, context.system()),
                orphans.source());
    }

    public BackupStores stores() {
        return jobs.stores();
    }

    /** @param managed whether a volume is restored by its owner */
    public NodeData lostVolumes(Predicate<Volume> managed) {
        return new LostVolumes(context.state(), volumes, volume.replacement(), jobs, managed);
    }

    public NodeWorkloads tenants() {
        return new VolumesOfNode(volumes, context.state());
    }

    public NodeWorkloads diskTenants() {
        return disks;
    }

    public List<Runnable> gauges() {
        return List.of(
                new BackupGauges(cluster.metrics, context.state()),
                new VmBackupGauges(cluster.metrics, context.state(), compute.vms),
                new JobGauges(cluster.metrics, context.state()),
                new PoolGauges(cluster.metrics, pools));
    }

    public List<Catalog.Subject> backupCatalog() {
        return Stream.concat(jobs.catalog().stream(), vmBackups.catalog().stream())
                .toList();
    }
}
