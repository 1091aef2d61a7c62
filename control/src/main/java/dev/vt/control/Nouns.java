package dev.vt.control;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.app.AppFeature;
import dev.vt.control.app.Apps;
import dev.vt.control.audit.AuditFeature;
import dev.vt.control.audit.ReadAudits;
import dev.vt.control.auth.RoleChanges;
import dev.vt.control.auth.TokenAuthenticator;
import dev.vt.control.backup.BackupFeature;
import dev.vt.control.backup.Backups;
import dev.vt.control.bootstrap.BootstrapCode;
import dev.vt.control.bootstrap.BootstrapFeature;
import dev.vt.control.bootstrap.Recovery;
import dev.vt.control.bootstrap.RecoveryAudit;
import dev.vt.control.certificate.CertificateFeature;
import dev.vt.control.cluster.ClusterFeature;
import dev.vt.control.cluster.FeatureLevels;
import dev.vt.control.config.ConfigFeature;
import dev.vt.control.config.ConfigWatch;
import dev.vt.control.deploy.DeployFeature;
import dev.vt.control.deploy.Deploys;
import dev.vt.control.desired.DesiredFeature;
import dev.vt.control.desired.DesiredReleases;
import dev.vt.control.device.DeviceFeature;
import dev.vt.control.env.EnvFeature;
import dev.vt.control.env.Envs;
import dev.vt.control.event.EventFeature;
import dev.vt.control.feature.Feature;
import dev.vt.control.feature.Mutations;
import dev.vt.control.feature.SystemMutations;
import dev.vt.control.hostname.HostnameFeature;
import dev.vt.control.http.Dispatcher;
import dev.vt.control.http.Endpoint;
import dev.vt.control.ipv4.Ipv4Addresses;
import dev.vt.control.ipv4.Ipv4Feature;
import dev.vt.control.launch.LaunchFeature;
import dev.vt.control.member.MemberFeature;
import dev.vt.control.member.Members;
import dev.vt.control.metric.Families;
import dev.vt.control.metric.MetricFeature;
import dev.vt.control.metric.StoreGauges;
import dev.vt.control.networkpolicy.NetworkPolicyFeature;
import dev.vt.control.openapi.OpenApiDocument;
import dev.vt.control.org.OrgFeature;
import dev.vt.control.org.Orgs;
import dev.vt.control.principal.PrincipalFeature;
import dev.vt.control.project.ProjectFeature;
import dev.vt.control.project.Projects;
import dev.vt.control.quota.QuotaFeature;
import dev.vt.control.registry.Registries;
import dev.vt.control.registry.RegistryFeature;
import dev.vt.control.registry.TenantImages;
import dev.vt.control.registrylogin.LoginVault;
import dev.vt.control.registrylogin.RegistryLoginFeature;
import dev.vt.control.release.ReleaseFeature;
import dev.vt.control.release.Releases;
import dev.vt.control.route.RouteFeature;
import dev.vt.control.route.Routes;
import dev.vt.control.scale.ScaleFeature;
import dev.vt.control.scale.Scales;
import dev.vt.control.secret.SecretDelivery;
import dev.vt.control.secret.SecretFeature;
import dev.vt.control.secret.Secrets;
import dev.vt.control.server.ControlStore;
import dev.vt.control.server.StoreMaintenance;
import dev.vt.control.service.ServiceFeature;
import dev.vt.control.session.AuthWrites;
import dev.vt.control.session.Authenticators;
import dev.vt.control.session.Passwords;
import dev.vt.control.session.SessionFeature;
import dev.vt.control.session.Sessions;
import dev.vt.control.session.SignIns;
import dev.vt.control.task.TaskFeature;
import dev.vt.control.token.TokenFeature;
import dev.vt.control.token.Tokens;
import dev.vt.control.user.Invitations;
import dev.vt.control.user.UserFeature;
import dev.vt.control.user.Users;
import dev.vt.control.vm.VmFeature;
import dev.vt.control.vmnetwork.NetworkFeature;
import dev.vt.control.volume.VolumeFeature;
import dev.vt.control.volumejob.VolumeJobFeature;
import dev.vt.control.volumemove.VolumeMoveFeature;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.ProjectionSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Every noun of a server. A new one is a line in one of the lists below, and perhaps a facade above it; nothing else changes. */
final class Nouns {
    /** What the running server tells about itself, once it runs. */
    interface Running {
        Dispatcher dispatcher();

        /** Checks by name; {@code ok} or what is wrong. */
        Map<String, String> readiness();
    }

    private final Core core;
    private final ServerGroup group;
    private final Running running;
    private final Mutations mutations;
    private final SystemMutations system;
    private final ControlStore store;

    final Users users;
    final Sessions sessions;
    final BootstrapCode bootstrapCode;
    final SecretDelivery secretDelivery;
    final Fleet fleet;
    final RegistryFeature registry;
    final List<Feature> features;
    final ProjectionSet projections;
    final EventSchemas schemas;
    /** Made when somebody asks for it: to read the fragments takes longer than many a start has. */
    private @Nullable ObjectNode openApi;

    private final AuthWrites authWrites;
    private final Orgs orgs;
    private final Secrets secrets;
    private final TenantImages images;
    private final LoginVault logins;
    private final Registries registries;

    Nouns(Core core, ServerGroup group, Running running) {
        this.core = core;
        this.group = group;
        this.running = running;
        this.mutations = core.mutations;
        this.system = core.system;
        this.store = core.store;
        ControlPlane.Options options = core.options;
        this.users = new Users(store);
        this.authWrites = new AuthWrites(system, core.term);
        this.sessions = new Sessions(store, authWrites, core.clock, core.random);
        this.bootstrapCode = new BootstrapCode(options.dataDir(), core.clock, core.random);
        this.orgs = new Orgs(store, new Members(store));
        this.secrets = new Secrets(store);
        this.secretDelivery = new SecretDelivery(store, secrets, options.keys());
        this.logins = new LoginVault(store, options.keys(), core.random);
        this.registries = new Registries(new Registries.Wiring(
                store,
                core.servers,
                core.serverId,
                options.listen(),
                options.plainHttp(),
                options.registries(),
                options.pullTokens(),
                logins,
                () -> core.authorities.get().pem(),
                () -> store.read(ConfigWatch::asOf).registry().privateHosts()));
        this.images = new TenantImages(
                options.images(),
                registries,
                id -> orgs.json(id).map(org -> org.path("name").asText()));
        this.fleet = new Fleet(core, group, secretDelivery, registries);
        this.registry = new RegistryFeature(new RegistryFeature.Wiring(
                options.dataDir().resolve("registry"),
                store,
                system,
                core.term,
                new TokenAuthenticator(store, core.clock),
                orgs,
                options.pullTokens(),
                running::dispatcher,
                group.registries(),
                core.ids,
                core.clock));
        this.features = inOrder();
        this.projections = new ProjectionSet(
                features.stream().flatMap(f -> f.coreProjections().stream()).toList(),
                features.stream().flatMap(f -> f.derivedProjections().stream()).toList());
        EventSchemas.Builder events = FeatureLevels.applied(EventSchemas.builder());
        features.forEach(feature -> feature.registerEvents(events));
        this.schemas = events.build();
    }

    /** Every operation. */
    List<Endpoint> endpoints() {
        return features.stream().flatMap(f -> f.endpoints().stream()).toList();
    }

    /** In the order of their core views: one may read those above it (S14). */
    private List<Feature> inOrder() {
        List<Feature> all = new ArrayList<>();
        all.addAll(clusterAndPeople());
        all.addAll(workloads());
        all.addAll(operations());
        all.addAll(fleet.features());
        all.add(new ServiceFeature(
                all.stream().map(Feature::name).toList(),
                this::openApi,
                running::readiness,
                () -> core.config.get().limits(),
                fleet.nodes::drivers,
                fleet.nodes::architectures));
        return List.copyOf(all);
    }

    /** The contract of all operations; not to be changed. */
    synchronized ObjectNode openApi() {
        ObjectNode made = openApi;
        if (made == null) {
            made = OpenApiDocument.of(
                    features.stream()
                            .flatMap(f -> f.openApiFragments().stream())
                            .collect(Collectors.toSet()),
                    endpoints(),
                    ServiceFeature.VERSION);
            openApi = made;
        }
        return made;
    }

    private ProjectionSet projections() {
        return projections;
    }

    private List<Feature> clusterAndPeople() {
        ControlPlane.Options options = core.options;
        Members members = new Members(store);
        Tokens tokens = new Tokens(store, core.random);
        RoleChanges roles = (draft, userId) -> tokens.endSessions(draft, userId, "", "role changed");
        Invitations invitations = new Invitations(store, core.clock, core.random);
        Passwords passwords = new Passwords(store, options.passwordCost(), core.random);
        Authenticators authenticators = new Authenticators(store, options.keys(), core.random);
        SignIns signIns =
                new SignIns(users, passwords, authenticators, sessions, tokens, authWrites, core.denials, core.clock);
        Recovery recovery = new Recovery(
                mutations,
                users,
                tokens,
                passwords,
                authenticators,
                core.denials,
                new RecoveryAudit(store, system, options.dataDir(), core.clock, core.serverId),
                core.ids);
        return List.of(
                new ClusterFeature(
                        mutations,
                        system,
                        store,
                        core.clusters,
                        new StoreMaintenance(store, this::projections, group.isRaft() ? group::raftLog : null),
                        new ReadAudits(system),
                        group.isRaft() ? () -> group.raftLog().membership() : null,
                        () -> core.config.get().raft(),
                        core.serverId,
                        core.clock,
                        group.comparison()::isDiverged,
                        group.comparison()::understands),
                new ConfigFeature(mutations, store, core.clusters, core.config, core.serverId, group::isRaft),
                new UserFeature(mutations, store, users, invitations, roles),
                new OrgFeature(mutations, store, orgs, users),
                new MemberFeature(mutations, store, members, users, roles),
                new TokenFeature(mutations, store, tokens, users, orgs),
                new PrincipalFeature(
                        mutations,
                        store,
                        passwords,
                        authWrites,
                        core.denials,
                        core.limiter,
                        core::limits,
                        core.clock,
                        core.random),
                new BootstrapFeature(new BootstrapFeature.Wiring(
                        mutations, users, orgs, tokens, bootstrapCode, recovery, core.ids, passwords)),
                new DeviceFeature(new DeviceFeature.Wiring(
                        store,
                        options.keys(),
                        tokens,
                        users,
                        signIns,
                        authWrites,
                        new TokenAuthenticator(store, core.clock),
                        core.limiter,
                        core::limits,
                        !options.plainHttp(),
                        core.clock,
                        core.random)),
                new SessionFeature(
                        signIns,
                        sessions,
                        passwords,
                        authenticators,
                        invitations,
                        users,
                        tokens,
                        authWrites,
                        core.denials));
    }

    /** What tenants run, and what people run on VMs of their own. */
    private List<Feature> workloads() {
        Projects projects = new Projects(store);
        Apps apps = new Apps(store);
        Releases releases = new Releases(store);
        DesiredReleases desired = new DesiredReleases(store, releases);
        Scales scales = new Scales(store);
        Ipv4Addresses ipv4 = new Ipv4Addresses(store);
        Routes routes = new Routes(store, () -> core.config.get().edge(), ipv4);
        Envs envs = fleet.envs;
        CertificateFeature certificates = new CertificateFeature(new CertificateFeature.Wiring(
                mutations,
                system,
                store,
                envs,
                fleet.presence,
                core.options.keys(),
                core.authorities,
                core.options.plainHttp(),
                core.serverNames,
                core.clock));
        VolumeFeature volume = new VolumeFeature(
                mutations,
                system,
                store,
                envs,
                fleet.volumes,
                fleet.instances,
                desired,
                scales,
                () -> store.read(ConfigWatch::asOf).storage(),
                core.clock);
        return List.of(
                new ProjectFeature(mutations, store, projects),
                new AppFeature(
                        mutations,
                        store,
                        apps,
                        projects,
                        (call, app) -> envs.requireAdminOfApp(call, app, "renaming its app")),
                new EnvFeature(
                        mutations,
                        store,
                        envs,
                        apps,
                        () -> store.read(ConfigWatch::asOf).retention().workloadLogs()),
                new RegistryLoginFeature(mutations, system, store, logins, registries::verifyLogin),
                new ReleaseFeature(mutations, store, releases, apps, images),
                new DesiredFeature(),
                new ScaleFeature(mutations, envs, desired, scales, fleet.volumes),
                new SecretFeature(
                        mutations,
                        system,
                        store,
                        envs,
                        secrets,
                        core.options.keys(),
                        core.random,
                        desired,
                        fleet.instances::useSecrets,
                        result -> core.metrics.count(Families.SECRET_SETS, result)),
                new RouteFeature(mutations, store, envs, routes, desired, certificates),
                certificates,
                new LaunchFeature(
                        apps, envs, images, () -> store.read(ConfigWatch::asOf).edge()),
                new NetworkPolicyFeature(mutations, store, envs),
                new Ipv4Feature(
                        mutations, envs, ipv4, routes, () -> core.config.get().network()),
                new HostnameFeature(mutations, system, routes, envs, core.options.dns(), core.clock),
                volume,
                new VolumeJobFeature(mutations, system, store, fleet.volumes, fleet.jobs, core.clock),
                new VolumeMoveFeature(
                        mutations,
                        system,
                        store,
                        envs,
                        fleet.volumes,
                        fleet.jobs,
                        volume.handover(),
                        fleet.placement.statuses(),
                        core.clock),
                new VmFeature(
                        mutations,
                        system,
                        store,
                        fleet.vms,
                        fleet.vmOperations,
                        fleet.placement.vms(),
                        fleet.planes,
                        images::resolveForOperator,
                        core.clock),
                new NetworkFeature(
                        mutations,
                        store,
                        fleet.vms,
                        () -> core.clusters.require().ipv6Prefix()),
                new TaskFeature(new TaskFeature.Wiring(
                        mutations,
                        system,
                        store,
                        envs,
                        desired,
                        fleet.tasks,
                        fleet.placement,
                        fleet.logs,
                        secretDelivery::bundle,
                        () -> core.config.get().limits(),
                        core.clock)),
                new DeployFeature(
                        mutations,
                        store,
                        envs,
                        releases,
                        new Deploys(store),
                        desired,
                        scales,
                        routes,
                        secrets,
                        fleet.volumes,
                        fleet.placement.feasibility(),
                        fleet.tasks,
                        images,
                        system));
    }

    /** What operators watch and keep. */
    private List<Feature> operations() {
        ControlPlane.Options options = core.options;
        EventFeature events = new EventFeature(store, () -> core.config.get().limits());
        StoreGauges storeGauges =
                new StoreGauges(core.metrics, store, events::openStreams, events::slowestLag, ServiceFeature.VERSION);
        Runnable overlayGauges = fleet.gauges();
        return List.of(
                new QuotaFeature(mutations, store, orgs),
                new AuditFeature(store, store, new ReadAudits(system), core.denials),
                new BackupFeature(
                        mutations,
                        system,
                        store,
                        new ReadAudits(system),
                        options.dataDir().resolve("backups"),
                        options.postgres(),
                        options.keys(),
                        address -> Backups.replay(address, Catalogue.of(options.dataDir())),
                        () -> core.config.get().backup().controlPlaneKeepLast(),
                        core.serverId,
                        core.clock),
                events,
                new MetricFeature(core.metrics, () -> {
                    storeGauges.run();
                    overlayGauges.run();
                }),
                registry);
    }
}
