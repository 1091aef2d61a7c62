package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Managed;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Rolls back to an earlier release, on a user's request or for {@code auto_rollback}. Thread-safe. */
final class Rollbacks {
    private final Deploys deploys;
    private final DeployWriter writer;
    private final Envs envs;
    private final Releases releases;

    Rollbacks(Deploys deploys, DeployWriter writer, Envs envs, Releases releases) {
        this.deploys = deploys;
        this.writer = writer;
        this.envs = envs;
        this.releases = releases;
    }

    /**
     * Adds an automatic rollback of a failed deploy to the draft, targeting the release of the last successful deploy.
     *
     * @throws ProblemException {@code invalid_state} if there is none
     */
    void automatic(Draft draft, Deploy failed) {
        start(draft, failed, null, DeployWriter.Request.byServer("rollback", true));
    }

    void start(Draft draft, Deploy from, @Nullable String releaseId, DeployWriter.Request request) {
        OrgScope org = new OrgScope(Objects.requireNonNull(from.row().orgId()));
        Env env = envs.require(org, Objects.requireNonNull(from.row().envId()));
        String to = releaseId == null
                ? deploys.lastGoodBesides(env.id(), from.releaseId())
                        .orElseThrow(() -> new ProblemException(Problem.of(
                                        ErrorCode.INVALID_STATE,
                                        "no other release has been deployed to " + env.name() + " successfully")
                                .withHint("vt rollback --to RELEASE")))
                        .releaseId()
                : releaseId;
        Release release = releases.require(org, to);
        DeployHandlers.requireSameApp(env, release);
        Managed.requireUnmanaged(draft, env.key());
        writer.start(draft, env, release, request);
    }
}
