package dev.vt.control.apps;

import dev.vt.control.apps.app.AppFeature;
import dev.vt.control.apps.app.Apps;
import dev.vt.control.apps.desired.DesiredFeature;
import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.EnvFeature;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.project.ProjectFeature;
import dev.vt.control.apps.project.Projects;
import dev.vt.control.apps.registry.PullTokens;
import dev.vt.control.apps.registry.Registries;
import dev.vt.control.apps.registry.RegistryContent;
import dev.vt.control.apps.registry.RegistryFeature;
import dev.vt.control.apps.registry.RegistrySettings;
import dev.vt.control.apps.registry.TenantImages;
import dev.vt.control.apps.registrylogin.LoginVault;
import dev.vt.control.apps.registrylogin.RegistryLoginFeature;
import dev.vt.control.apps.release.ImageSource;
import dev.vt.control.apps.release.ReleaseFeature;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.apps.scale.ProcessLoad;
import dev.vt.control.apps.scale.ScaleFeature;
import dev.vt.control.apps.scale.Scales;
import dev.vt.control.apps.secret.SecretDelivery;
import dev.vt.control.apps.secret.SecretFeature;
import dev.vt.control.apps.secret.Secrets;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.framework.http.Dispatcher;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.IamDomain;
import dev.vt.control.iam.orgpolicy.OrgPolicies;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Wires the apps domain. */
public final class AppsDomain {
    public final Apps apps;
    public final Envs envs;
    public final OrgPolicies policies;
    public final Releases releases;
    public final DesiredReleases desired;
    public final Scales scales;
    public final Secrets secrets;
    public final SecretDelivery secretDelivery;
    public final Registries registries;
    public final TenantImages images;
    public final RegistryFeature registry;
    public final RegistryContent registryContent;

    private final ClusterDomain cluster;
    private final ServerContext context;
    private final LoginVault logins;

    /**
     * The settings for container images.
     *
     * @param registryDir holds the content of the built-in registry
     * @param listen the address of the HTTP API, which also serves the built-in registry
     * @param otherRegistries the registries of the other servers; null in direct mode
     */
    public record ImageOptions(
            Path registryDir,
            InetSocketAddress listen,
            boolean plainHttp,
            RegistrySettings settings,
            PullTokens pullTokens,
            ImageSource source,
            Supplier<Dispatcher> dispatcher,
            RegistryFeature.@Nullable Others otherRegistries) {}

    public AppsDomain(ClusterDomain cluster, IamDomain iam, ImageOptions options) {
        this.cluster = cluster;
        this.context = cluster.context;
        StateReader state = context.state();
        this.apps = new Apps(state);
        this.envs = new Envs(state);
        this.policies = iam.policies;
        this.releases = new Releases(state);
        this.desired = new DesiredReleases(state, releases);
        this.scales = new Scales(state);
        this.secrets = new Secrets(state);
        this.secretDelivery = new SecretDelivery(state, secrets, cluster.keys);
        this.logins = new LoginVault(state, cluster.keys, context.random());
        this.registries = new Registries(new Registries.Wiring(
                state,
                cluster.servers,
                cluster.serverId,
                options.listen(),
                options.plainHttp(),
                options.settings(),
                options.pullTokens(),
                logins,
                () -> cluster.authorities.get().pem(),
                () -> cluster.committedConfig().registry().privateHosts()));
        this.images = new TenantImages(
                state,
                options.source(),
                registries,
                id -> iam.orgs.json(id).map(org -> org.path("name").asText()));
        this.registry = new RegistryFeature(new RegistryFeature.Wiring(
                options.registryDir(),
                state,
                context.system(),
                cluster.term,
                cluster.store::featureLevel,
                iam.authenticator,
                iam.orgs,
                options.pullTokens(),
                options.dispatcher(),
                options.otherRegistries(),
                context.ids(),
                context.clock()));
        this.registryContent = new RegistryContent(state, registry.storedImages());
    }

    /**
     * @param processesWithVolumes returns the process types of an environment that have a volume attached
     * @param secretsInUse reports which secret versions instances still use
     * @param databaseLogins returns the roles and passwords with which an environment connects to its databases
     */
    public List<Feature> features(
            Function<String, Set<String>> processesWithVolumes,
            Predicate<String> secretsInUse,
            Function<String, List<String>> databaseLogins,
            ProcessLoad.Source loads) {
        StateReader state = context.state();
        Mutations mutations = context.mutations();
        Projects projects = new Projects(state);
        return List.of(
                new ProjectFeature(context),
                new AppFeature(context, projects, (call, app) -> envs.requireAdminOfApp(call, app, "renaming its app")),
                new EnvFeature(
                        context,
                        apps,
                        policies,
                        () -> cluster.committedConfig().retention().workloadLogs()),
                new RegistryLoginFeature(mutations, context.system(), state, logins, registries::verifyLogin),
                new ReleaseFeature(mutations, state, releases, apps, images),
                new DesiredFeature(),
                new ScaleFeature(context, envs, desired, scales, loads, processesWithVolumes),
                new SecretFeature(
                        mutations,
                        context.system(),
                        context.clock(),
                        state,
                        envs,
                        secrets,
                        cluster.keys,
                        context.random(),
                        secretsInUse,
                        databaseLogins,
                        result -> cluster.metrics.count(Families.SECRET_SETS, result)),
                registry);
    }
}
