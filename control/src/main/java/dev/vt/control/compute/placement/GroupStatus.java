package dev.vt.control.compute.placement;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.kernel.Json;
import dev.vt.scheduler.Gap;
import dev.vt.scheduler.deploy.StartFailure;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.Reasons;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The desired and actual state of one group, and the reason for any difference.
 *
 * @param wanted the desired number of replicas
 * @param ready instances of the desired spec that count as ready
 * @param completed instances of the desired spec that exited with code 0 and that the restart policy does not restart
 * @param old instances of another spec that have not stopped; if no replicas are desired, all instances that have not
 *     stopped
 * @param starting instances of the desired spec that are not ready
 * @param unknown one entry per instance of the desired spec that was ready when its node stopped reporting
 * @param releaseId null if no release is desired
 * @param gap empty if no instance is missing
 * @param failure evidence that the process does not start, or that it exited with an error and is not restarted
 */
public record GroupStatus(
        GroupKey key,
        int wanted,
        int ready,
        int completed,
        int old,
        int starting,
        List<NodeOutage> unknown,
        @Nullable String releaseId,
        @Nullable String deployId,
        @Nullable String specHash,
        Optional<Gap> gap,
        Optional<StartFailure> failure) {

    public boolean converged() {
        return ready + completed == wanted && old == 0 && gap.isEmpty();
    }

    /** Whether its instances do not start, or have exited with an error. */
    public boolean failing() {
        return failure.isPresent()
                || gap.map(Gap::reason).filter(Reasons.ROLLOUT_STALLED::equals).isPresent();
    }

    Optional<String> reasonCode() {
        return gap.map(Gap::reason).or(() -> unknown.stream().findFirst().map(NodeOutage::reasonCode));
    }

    public Optional<String> detail() {
        return gap.map(Gap::detail).or(() -> unknown.stream().findFirst().map(NodeOutage::describe));
    }

    ObjectNode json() {
        ObjectNode out = Json.object();
        out.put("id", key.processType()).put("env_id", key.envId()).put("process_type", key.processType());
        out.put("release_id", releaseId).put("deploy_id", deployId).put("group_spec_hash", specHash);
        out.put("wanted", wanted).put("ready", ready).put("old", old).put("starting", starting);
        out.put("reason_code", reasonCode().orElse(null));
        out.put("detail", detail().orElse(null));
        out.put("completed", completed).put("unknown", unknown.size());
        failure.ifPresent(found -> out.putObject("failure")
                .put("instance_id", found.instanceId())
                .put("reason_code", found.reason())
                .put("detail", found.detail())
                .put("exit_code", found.exitCode()));
        out.put("blocked", gap.map(Gap::blocked).orElse(false));
        out.putObject("desired").put("wanted", wanted).put("release_id", releaseId);
        out.putObject("actual").put("ready", ready).put("old", old).put("starting", starting);
        out.putArray("conditions")
                .addObject()
                .put("type", "converged")
                .put("status", converged())
                .put("reason_code", reasonCode().orElse(null))
                .put("detail", detail().orElse(null));
        return out;
    }
}
