package dev.vt.control.deploy;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.compute.ComputeDomain;
import dev.vt.control.compute.instance.DeployLookup;
import dev.vt.control.compute.policy.SchedulerSettings;
import dev.vt.control.deploy.approval.ApprovalFeature;
import dev.vt.control.deploy.approval.Approvals;
import dev.vt.control.deploy.imageretention.ImageRetention;
import dev.vt.control.deploy.launch.LaunchFeature;
import dev.vt.control.deploy.progress.OpenDeploys;
import dev.vt.control.deploy.rollout.DeployFeasibility;
import dev.vt.control.deploy.rollout.DeployFeature;
import dev.vt.control.deploy.rollout.DeployGauges;
import dev.vt.control.deploy.rollout.DeployPolicy;
import dev.vt.control.deploy.rollout.DeployRegions;
import dev.vt.control.deploy.rollout.DeployTelemetry;
import dev.vt.control.deploy.rollout.Deploys;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.user.Users;
import dev.vt.control.network.NetworkDomain;
import dev.vt.control.storage.StorageDomain;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;

/** Wires the deploy domain. */
public final class DeployDomain {
    private DeployDomain() {}

    public static DeployLookup deployLookup() {
        return new OpenDeploys();
    }

    public static List<Feature> features(
            ClusterDomain cluster,
            AppsDomain apps,
            DeployFeature deploys,
            Function<Handle, Set<String>> databaseReleases) {
        return List.of(
                new LaunchFeature(
                        apps.apps,
                        apps.envs,
                        apps.images,
                        () -> cluster.committedConfig().edge()),
                new ApprovalFeature(cluster.context, apps.envs, new Users(cluster.context.state()), deploys.reviewed()),
                new ImageRetention(cluster, apps.registryContent, databaseReleases),
                deploys);
    }

    public static DeployPolicy policy(ServerContext context, AppsDomain apps) {
        return new DeployPolicy(
                apps.policies,
                apps.registries::isBuiltIn,
                apps.apps,
                apps.envs,
                apps.desired,
                new Approvals(context)::limitedDeploys);
    }

    public static DeployFeature deploys(
            ClusterDomain cluster,
            AppsDomain apps,
            ComputeDomain compute,
            StorageDomain storage,
            NetworkDomain network,
            Function<String, Map<String, String>> databaseRegions) {
        ServerContext context = cluster.context;
        Deploys deploys = new Deploys(context.state());
        cluster.metrics.beforeScrape(new DeployGauges(cluster.metrics, context.state()));
        return new DeployFeature(
                context.mutations(),
                context.state(),
                apps.envs,
                apps.releases,
                deploys,
                apps.desired,
                apps.scales,
                network.routes,
                apps.secrets,
                storage.volumes,
                new DeployFeasibility(
                        context.state(), compute.placement.snapshots(), new SchedulerSettings(cluster.config)),
                new DeployRegions(compute.placement.regions(), storage.volumes, databaseRegions),
                compute.placement.statuses(),
                compute.tasks,
                apps.images,
                apps.registryContent,
                policy(context, apps),
                context.system(),
                new DeployTelemetry(
                        cluster.store,
                        cluster.term,
                        deploys,
                        compute.tasks,
                        cluster.metrics,
                        cluster.telemetry,
                        context.clock()));
    }
}
