package dev.vt.control.sites.lifecycle;

import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.sites.env.SiteEnvs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Queues the deletion of expired clones. Runs on its reconciler thread only. */
final class CloneExpiry implements Reconciler {
    /** How long to wait after a deletion that failed or was cancelled. */
    private static final Duration BACKOFF = Duration.ofHours(6);

    private final ServerContext context;
    private final SiteEnvs envs;
    private final EnvLifecycle lifecycle;

    CloneExpiry(ServerContext context, SiteEnvs envs, EnvLifecycle lifecycle) {
        this.context = context;
        this.envs = envs;
        this.lifecycle = lifecycle;
    }

    @Override
    public String name() {
        return "site-clone-expiry";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(1);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals("job.finished");
    }

    @Override
    public ReconcileReport reconcile() {
        Instant now = context.clock().instant();
        List<SystemMutations.Outcome> outcomes = envs.expiredAt(RetentionTime.now(context)).stream()
                .filter(env -> lifecycle
                        .latestDeletion(env)
                        .map(job -> job.finishedAt() != null
                                && job.finishedAt().plus(BACKOFF).isBefore(now))
                        .orElse(true))
                .map(env -> context.system()
                        .asSystem(
                                name(),
                                draft -> lifecycle.delete(
                                        draft.expect(env.key(), env.row().resourceVersion()),
                                        env,
                                        new DeleteJob.Params(false, false))))
                .toList();
        return ReconcileReport.of(outcomes.size(), outcomes);
    }
}
