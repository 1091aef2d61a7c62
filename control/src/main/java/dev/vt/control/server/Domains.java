package dev.vt.control.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.alerts.AlertsDomain;
import dev.vt.control.alerts.alert.ProblemScan;
import dev.vt.control.apps.AppsDomain;
import dev.vt.control.billing.BillingDomain;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.config.section.BackupSection;
import dev.vt.control.cluster.config.section.CiSection;
import dev.vt.control.cluster.continuousbackup.ContinuousBackupFeature;
import dev.vt.control.cluster.health.ServiceFeature;
import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.cluster.membership.FeatureLevels;
import dev.vt.control.cluster.membership.Maintenance;
import dev.vt.control.cluster.time.ClockFeature;
import dev.vt.control.compute.ComputeDomain;
import dev.vt.control.compute.ha.FenceHook;
import dev.vt.control.compute.vm.LostVms;
import dev.vt.control.deploy.DeployDomain;
import dev.vt.control.deploy.deletion.DeletionFeature;
import dev.vt.control.deploy.imageretention.ImageRetention;
import dev.vt.control.deploy.progress.DeployProgressFeature;
import dev.vt.control.deploy.rollout.DeployFeature;
import dev.vt.control.fleet.FleetDomain;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.fleet.node.NodeWorkloads;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Dispatcher;
import dev.vt.control.framework.openapi.OpenApiDocument;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.iam.IamDomain;
import dev.vt.control.iam.auth.RateLimiter;
import dev.vt.control.iam.principal.CiIssuers;
import dev.vt.control.network.NetworkDomain;
import dev.vt.control.postgres.PostgresDomain;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.lifecycle.DatabaseRegions;
import dev.vt.control.previews.PreviewsDomain;
import dev.vt.control.server.browsercli.BrowserCliFeature;
import dev.vt.control.server.lostnode.LostNodeFeature;
import dev.vt.control.server.overview.OverviewFeature;
import dev.vt.control.server.overview.ProblemScanner;
import dev.vt.control.server.region.RegionFeature;
import dev.vt.control.sites.SitesDomain;
import dev.vt.control.storage.StorageDomain;
import dev.vt.control.storage.backuppolicy.BackupOverview;
import dev.vt.control.storage.backuppolicy.BackupPolicyFeature;
import dev.vt.control.storage.disk.LostDisks;
import dev.vt.control.storage.pool.Pools;
import dev.vt.control.storage.storesetup.StoreSetupFeature;
import dev.vt.control.storage.volumebackup.BackupStores;
import dev.vt.control.transport.TransportDomain;
import dev.vt.control.transport.machineapi.GrpcServer;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.kernel.DiskUsage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects the domains of one server and collects their features. It opens nothing. */
final class Domains {
    /** The parts of the server that exist only after it has started. */
    interface RunningServer {
        Dispatcher dispatcher();

        /** Whether the certificate for the public name of the API comes from an ACME CA. */
        default boolean usesAcme() {
            return false;
        }

        /** Returns each readiness check by name, with {@code ok} or the problem. */
        Map<String, String> readiness();

        /** Returns the problems of the certificate for the API's public name, if the server has one. */
        default List<ActiveProblem> apiCertificateProblems() {
            return List.of();
        }
    }

    final ClusterDomain cluster;
    final ServerGroup group;
    final IamDomain iam;
    final FleetDomain fleet;
    final TransportDomain transport;
    final AppsDomain apps;
    final ComputeDomain compute;
    final StorageDomain storage;
    final NetworkDomain network;
    final SitesDomain sites;
    final AlertsDomain alerts;
    final BackupOverview backups;
    final ManagedResources managed;
    final GrpcServer grpc;
    final BrowserCliFeature browserCli;
    final ContinuousBackupFeature continuousBackup;
    final StoreSetupFeature storeSetup;

    final List<Feature> features;
    final ProjectionSet projections;
    final EventSchemas schemas;

    private final ProblemScanner problems;

    /** The features that act on workloads. */
    private final Set<Feature> paused = new HashSet<>();

    /** Built on first use, because parsing the fragments takes longer than the rest of a start. */
    private @Nullable ObjectNode openApi;

    Domains(ServerOptions options, RunningServer running) {
        this.cluster = new ClusterDomain(
                options.self(),
                options.keys(),
                options.telemetry(),
                () -> DiskUsage.measure(options.dataDir()),
                options.clock());
        this.group = new ServerGroup(options, cluster, this::disconnectMachines);
        RateLimiter.Limits fixedLimits = options.limits();
        this.iam = new IamDomain(
                cluster.context,
                new TenantResources(cluster.context.state()),
                new IamDomain.Options(
                        options.dataDir(),
                        cluster.serverId,
                        options.keys(),
                        options.passwordCost(),
                        fixedLimits == null ? cluster::rateLimits : () -> fixedLimits,
                        this::ciIssuers,
                        cluster::retainCredentialUntil,
                        !options.plainHttp()));
        this.fleet = new FleetDomain(cluster, group);
        this.transport = new TransportDomain(cluster, fleet);
        this.apps = new AppsDomain(
                cluster,
                iam,
                new AppsDomain.ImageOptions(
                        options.dataDir().resolve("registry"),
                        options.listen(),
                        options.plainHttp(),
                        options.registries(),
                        options.pullTokens(),
                        options.images(),
                        running::dispatcher,
                        group.registries()));
        Pools pools = StorageDomain.pools(cluster, fleet);
        this.compute = new ComputeDomain(
                cluster,
                group,
                iam,
                fleet,
                transport,
                apps,
                group.execServers(),
                StorageDomain.volumeLookup(),
                pools,
                new FenceHook(options.fenceHook()),
                StorageDomain.vmBackupLookup(),
                DeployDomain.deployLookup(),
                StorageDomain.transferLookup(cluster.context.state()));
        this.storage = new StorageDomain(cluster, fleet, apps, compute, pools);
        cluster.store.guard(storage.recoveryHold::check);
        this.network = new NetworkDomain(cluster, fleet, apps, compute, Databases::processNames);
        this.sites = new SitesDomain(cluster, iam, apps, compute, network, options.siteHosts(), options.dataDir());
        this.managed = new ManagedResources(cluster, storage.volumes, network.routes);
        this.backups = storage.backupOverview(sites.backupAdapter);
        this.grpc = transport.createServer(compute.sources(), storage.sources(group.role()), network.sources());
        this.continuousBackup = continuousBackup(options);
        this.storeSetup = new StoreSetupFeature(
                cluster,
                storage.stores(),
                new RecoveryContents(this, options, running::usesAcme),
                () -> Stream.concat(storage.backupCatalog().stream(), sites.backupCatalog().stream())
                        .toList());
        this.browserCli = new BrowserCliFeature(
                cluster.context, iam.authenticator, group.role(), options.dataDir(), cluster::retainCredentialUntil);

        this.alerts = new AlertsDomain(cluster, this::scanProblems);
        this.features = features(options, running);
        this.problems = new ProblemScanner(cluster.context.state(), apps, overviewSources(features, running));
        this.projections = new ProjectionSet(collect(Feature::coreProjections), collect(Feature::derivedProjections));
        EventSchemas.Builder events = FeatureLevels.applied(EventSchemas.builder());
        features.forEach(feature -> feature.registerEvents(events));
        this.schemas = events.build();
    }

    private ContinuousBackupFeature continuousBackup(ServerOptions options) {
        Supplier<BackupSection> config = () -> cluster.config.get().backup();
        BackupStores stores =
                BackupStores.of(() -> config.get().stores(), apps.secretDelivery::bundle, cluster.store, cluster.keys);
        ContinuousBackupFeature feature = new ContinuousBackupFeature(new ContinuousBackupFeature.Wiring(
                cluster.context,
                config,
                stores::first,
                stores::open,
                options.postgres(),
                apps.registry.storedImages(),
                cluster.keys,
                options.dataDir()));
        cluster.metrics.beforeScrape(() -> feature.updateGauges(cluster.metrics));
        return feature;
    }

    /** The order is that of the core views: a view may read only those before it. */
    private List<Feature> features(ServerOptions options, RunningServer running) {
        Maintenance maintenance =
                new StoreMaintenance(cluster.store, this::projections, group.isRaft() ? group::raftLog : null);
        List<Runnable> gauges = Stream.of(
                        fleet.gauges(), compute.gauges(), storage.gauges(), network.gauges(), sites.gauges())
                .flatMap(List::stream)
                .toList();

        List<Feature> all = new ArrayList<>(cluster.features(
                group, iam.directory, maintenance, () -> gauges.forEach(Runnable::run), this::conditions));
        all.add(cluster.backups(
                options.dataDir(),
                options.postgres(),
                apps.registry.storedImages(),
                address -> Catalogue.of(options.dataDir()).replay(address)));
        all.add(continuousBackup);
        all.add(storeSetup);
        all.addAll(iam.features(cluster.store));
        all.add(iam.policyFeature(DeployDomain.policy(cluster.context, apps)));
        List<NodeWorkloads> workloads =
                List.of(compute.placement.tenants(), storage.tenants(), storage.diskTenants(), compute.vmTenants());
        all.addAll(fleet.features(
                transport::isConnected, workloads, continuousBackup, new SingleNodeWorkloads(cluster.store)));
        all.addAll(apps.features(
                storage.volumes::processesWithVolumes,
                compute.instances::useSecrets,
                PostgresDomain.logins(cluster),
                compute.usage.loads()));
        all.add(storage.orphans);
        all.addAll(pausedDuringRecovery(compute.features()));
        all.addAll(pausedDuringRecovery(storage.features()));
        all.addAll(network.features(options.dns(), options.plainHttp()));
        DatabaseRegions databases = PostgresDomain.regions(cluster, storage);
        DeployFeature deploys = DeployDomain.deploys(cluster, apps, compute, storage, network, databases::attachedTo);
        all.addAll(pausedDuringRecovery(DeployDomain.features(cluster, apps, deploys, Databases::releaseIds)));
        PostgresDomain postgres = PostgresDomain.of(
                cluster,
                apps,
                compute,
                storage,
                deploys,
                PreviewsDomain.databaseReferences(cluster),
                options.dataDir());
        all.addAll(pausedDuringRecovery(postgres.features()));
        all.addAll(pausedDuringRecovery(
                PreviewsDomain.features(cluster, apps, network.routes, storage.volumes, deploys, postgres.forks())));
        all.addAll(sites.features());
        all.add(new BackupPolicyFeature(
                cluster.context.mutations(), backups, iam.directory, postgres.backups()::replaceVolumes));
        all.addAll(pausedDuringRecovery(
                List.of(compute.placement, new DeployProgressFeature(cluster.context, compute.placement))));
        all.add(new DeletionFeature(
                cluster.context,
                apps,
                network.routes,
                storage.volumes,
                postgres.contents(),
                PreviewsDomain.templates(cluster),
                all.stream().flatMap(feature -> feature.endpoints().stream()).toList()));
        all.add(browserCli);
        all.add(new LostNodeFeature(
                cluster,
                fleet,
                transport::isConnected,
                workloads,
                List.of(
                        postgres.lost(),
                        storage.lostVolumes(postgres.lost()::owns),
                        new LostVms(cluster.store, compute.vms, compute.vmRestores),
                        new LostDisks(cluster.store))));
        all.add(new RegionFeature(cluster, group.isRaft(), fleet, apps, compute, databases));
        all.addAll(BillingDomain.features(cluster));
        all.addAll(alerts.features());
        all.add(new OverviewFeature(cluster.context.state(), apps, iam.directory, overviewSources(all, running)));
        all.add(cluster.retention(
                all.stream().flatMap(feature -> feature.histories().stream()).toList()));
        all.add(new ClockFeature(
                cluster.context,
                cluster.time,
                all.stream()
                        .flatMap(feature -> feature.coreProjections().stream())
                        .toList()));
        all.add(new ServiceFeature(
                all.stream().map(Feature::name).toList(),
                this::openApi,
                group::failure,
                running::readiness,
                () -> cluster.config.get().limits(),
                fleet.nodes::drivers,
                fleet.nodes::architectures));
        return List.copyOf(all);
    }

    private List<Feature> pausedDuringRecovery(List<Feature> workloadFeatures) {
        paused.addAll(workloadFeatures);
        return workloadFeatures;
    }

    List<Reconciler> reconcilers() {
        return collect(feature -> paused.contains(feature)
                ? feature.reconcilers().stream()
                        .map(storage.recoveryHold::pause)
                        .toList()
                : feature.reconcilers());
    }

    /** Returns one kind of contribution of all features, in their order. */
    <T> List<T> collect(Function<Feature, List<T>> contribution) {
        return features.stream().map(contribution).flatMap(List::stream).toList();
    }

    /** Returns the OpenAPI document of all operations. Callers must not modify it. */
    synchronized ObjectNode openApi() {
        ObjectNode document = openApi;
        if (document == null) {
            document = OpenApiDocument.of(
                    Set.copyOf(collect(Feature::openApiFragments)),
                    collect(Feature::endpoints),
                    ServiceFeature.VERSION);
            openApi = document;
        }
        return document;
    }

    /** Returns the problems that {@code vt cluster status} shows in addition to those of servers. */
    private List<ClusterCondition> conditions() {
        List<ClusterCondition> all = new ArrayList<>(cluster.store.read(NodeOutage::conditions));
        all.addAll(fleet.disks.conditions());
        all.addAll(compute.conditions());
        all.addAll(continuousBackup.conditions());
        all.addAll(generalConditions());
        return all;
    }

    /** Returns the conditions that no feature reports as problems itself. */
    private List<ClusterCondition> generalConditions() {
        List<ClusterCondition> all = new ArrayList<>(storage.orphans.conditions());
        all.addAll(ImageRetention.conditions(cluster));
        return all;
    }

    private List<OverviewSource> overviewSources(List<Feature> all, RunningServer running) {
        return Stream.concat(
                        controlPlaneProblems(running), all.stream().flatMap(feature -> feature.overview().stream()))
                .toList();
    }

    private CiIssuers ciIssuers() {
        CiSection ci = cluster.committedConfig().ci();
        return new CiIssuers(ci.issuers(), ci.trustedCa());
    }

    private ProblemScan scanProblems() {
        return problems.scan();
    }

    private Stream<OverviewSource> controlPlaneProblems(RunningServer running) {
        Access read = Access.operator("cluster:read");
        return Stream.of(
                OverviewSource.problems(
                        "cluster conditions",
                        read,
                        () -> generalConditions().stream()
                                .map(ClusterProblems::of)
                                .toList()),
                OverviewSource.problems(
                        "server readiness", read, () -> ClusterProblems.ofReadiness(running.readiness())),
                OverviewSource.problems(
                        "the CA",
                        read,
                        () -> ClusterProblems.ofCa(
                                cluster.authorities
                                        .get()
                                        .issuer()
                                        .certificate()
                                        .getNotAfter()
                                        .toInstant(),
                                cluster.context.clock().instant())),
                OverviewSource.problems("the API certificate", read, running::apiCertificateProblems));
    }

    private ProjectionSet projections() {
        return projections;
    }

    private void disconnectMachines() {
        grpc.stopServing();
    }
}
