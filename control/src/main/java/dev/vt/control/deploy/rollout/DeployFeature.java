package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.registry.RegistryContent;
import dev.vt.control.apps.release.ImageLookup;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.ReleaseImages;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.apps.scale.Scales;
import dev.vt.control.apps.secret.Secrets;
import dev.vt.control.compute.placement.GroupStatuses;
import dev.vt.control.compute.task.Tasks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.route.Routes;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.Set;

/** Registers the endpoints, events, view and reconcilers of deploys. */
public final class DeployFeature implements Feature {
    private final DeployHandlers handlers;
    private final DeployWriter writer;
    private final ReviewedDeploys reviewed;
    private final DeployPolicy policy;
    private final AutoRollback autoRollback;
    private final ReleaseGate releaseGate;
    private final DeployTelemetry telemetry;
    private final List<OverviewSource> overview;

    public DeployFeature(
            Mutations mutations,
            StateReader state,
            Envs envs,
            Releases releases,
            Deploys deploys,
            DesiredReleases desired,
            Scales scales,
            Routes routes,
            Secrets secrets,
            Volumes volumes,
            DeployFeasibility feasibility,
            DeployRegions regions,
            GroupStatuses processes,
            Tasks tasks,
            ImageLookup images,
            RegistryContent registry,
            DeployPolicy policy,
            SystemMutations system,
            DeployTelemetry telemetry) {
        this.telemetry = telemetry;
        this.policy = policy;
        this.writer = new DeployWriter(
                deploys,
                desired,
                scales,
                routes,
                secrets,
                volumes,
                feasibility,
                regions,
                processes,
                tasks,
                registry,
                policy);
        this.reviewed = new ReviewedDeploys(writer, policy, releases);
        Rollbacks rollbacks = new Rollbacks(deploys, writer, envs, releases);
        this.handlers = new DeployHandlers(mutations, state, envs, releases, deploys, writer, rollbacks, images);
        this.autoRollback = new AutoRollback(deploys, envs, releases, rollbacks, system);
        this.releaseGate = new ReleaseGate(deploys, writer, envs, releases, tasks, system);
        this.overview = new DeployOverview(deploys, processes).sources();
    }

    /** Refuses images from registries that the org's policy does not allow. */
    public void requireAllowed(String orgId, ReleaseImages images) {
        policy.requireAllowed(orgId, images);
    }

    public ReviewedDeploys reviewed() {
        return reviewed;
    }

    /** Adds a deploy of one process on the server's own behalf. A new release always restarts it; the others stay as they are. */
    public void startProcess(Draft draft, Env env, Release release, String process) {
        writer.start(
                draft,
                env,
                release,
                new DeployWriter.Request(
                        "deploy", Set.of(process), null, false, true, true, DeployWriter.Origin.SERVER));
    }

    /** Undoes {@link #startProcess}. */
    public void removeProcess(Draft draft, Env env, String process) {
        writer.remove(draft, env, process);
    }

    /** Adds a deploy of a whole release, which may remove process types and routes, and has no permissions of an admin. */
    public void replace(Draft draft, Env env, Release release) {
        writer.start(
                draft,
                env,
                release,
                new DeployWriter.Request("deploy", Set.of(), null, true, false, false, DeployWriter.Origin.USER));
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
    }

    @Override
    public String name() {
        return "deploy";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints(telemetry);
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        DeployEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new DeployProjection());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(autoRollback, releaseGate, telemetry);
    }
}
