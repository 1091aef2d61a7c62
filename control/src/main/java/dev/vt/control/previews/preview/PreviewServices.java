package dev.vt.control.previews.preview;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.secret.SecretWriter;
import dev.vt.control.deploy.rollout.DeployFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.network.route.Routes;
import dev.vt.control.postgres.api.TemporaryForks;
import dev.vt.control.previews.policy.PreviewPolicies;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.Volumes;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What previews use from the server. Thread-safe.
 *
 * @param appDomain supplies an empty string if the cluster has none
 */
public record PreviewServices(
        ServerContext context,
        Supplier<String> appDomain,
        PreviewPolicies policies,
        AppsDomain apps,
        SecretWriter secrets,
        Routes routes,
        Volumes volumes,
        DeployFeature deploys,
        TemporaryForks forks) {
    Previews previews() {
        return new Previews(context.state());
    }

    /** Also returns a deleted environment. */
    Env env(Preview preview) {
        return apps.envs.find(preview.org(), preview.envId()).orElseThrow();
    }

    TemporaryForks.Progress fork(Preview preview) {
        return preview.databaseId() == null
                ? TemporaryForks.Progress.ABSENT
                : forks.progress(preview.databaseId(), preview.envId());
    }

    /** Returns a volume of the preview that another environment uses. Its data is not the preview's to delete. */
    Optional<Volume> sharedVolume(Preview preview) {
        return volumes.ownedOrAttached(preview.envId()).stream()
                .filter(volume -> volume.attachment() != null
                        && !preview.envId().equals(volume.attachment().row().envId()))
                .findFirst();
    }
}
