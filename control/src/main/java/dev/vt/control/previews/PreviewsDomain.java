package dev.vt.control.previews;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.apps.secret.SecretWriter;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.deploy.rollout.DeployFeature;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.network.route.Routes;
import dev.vt.control.postgres.api.TemporaryForks;
import dev.vt.control.postgres.lifecycle.DatabaseReferences;
import dev.vt.control.previews.policy.PreviewPolicies;
import dev.vt.control.previews.policy.PreviewPolicyFeature;
import dev.vt.control.previews.preview.PreviewFeature;
import dev.vt.control.previews.preview.PreviewServices;
import dev.vt.control.storage.volume.Volumes;
import java.util.List;
import java.util.function.Predicate;

/** Wires the previews domain. */
public final class PreviewsDomain {
    private PreviewsDomain() {}

    public static List<Feature> features(
            ClusterDomain cluster,
            AppsDomain apps,
            Routes routes,
            Volumes volumes,
            DeployFeature deploys,
            TemporaryForks forks) {
        ServerContext context = cluster.context;
        PreviewPolicies policies = new PreviewPolicies(context, cluster.keys);
        PreviewServices services = new PreviewServices(
                context,
                () -> cluster.committedConfig().edge().appDomain(),
                policies,
                apps,
                new SecretWriter(context.state(), cluster.keys, context.random()),
                routes,
                volumes,
                deploys,
                forks);
        return List.of(new PreviewPolicyFeature(context, apps, policies, forks), new PreviewFeature(services));
    }

    public static DatabaseReferences databaseReferences(ClusterDomain cluster) {
        return new PreviewPolicies(cluster.context, cluster.keys)::moveSource;
    }

    /** Tests whether an environment, given by its id, is or was the template of previews. */
    public static Predicate<String> templates(ClusterDomain cluster) {
        return new PreviewPolicies(cluster.context, cluster.keys)::wasTemplate;
    }
}
