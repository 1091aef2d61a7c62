package dev.vt.control.deploy.progress;

import dev.vt.control.compute.instance.DeployLookup;
import dev.vt.control.deploy.rollout.Deploys;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** Reads deploys for the compute domain. */
public final class OpenDeploys implements DeployLookup {
    @Override
    public Set<String> deployingEnvs(Handle handle) {
        return handle.createQuery("SELECT env_id FROM deploy_targets WHERE status IN ('gated', 'queued', 'rolling')")
                .mapTo(String.class)
                .set();
    }

    @Override
    public Map<String, Instant> latestDeployTimes(Handle handle, Set<String> envIds) {
        return Deploys.latestTimes(handle, envIds);
    }

    @Override
    public boolean isRollingOut(Handle handle, String deployId) {
        return handle.createQuery(
                        "SELECT deploy_id FROM deploy_targets WHERE deploy_id = :id AND status IN ('queued', 'rolling')")
                .bind("id", deployId)
                .mapTo(String.class)
                .findOne()
                .isPresent();
    }
}
