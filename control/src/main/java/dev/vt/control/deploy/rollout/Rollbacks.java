package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Objects;
import java.util.Set;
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
     * Where deploys need approval, it gives no process a release that was approved only for others.
     *
     * @throws ProblemException {@code invalid_state} if there is none
     */
    void automatic(Draft draft, Deploy failed) {
        OrgScope org = new OrgScope(Objects.requireNonNull(failed.row().orgId()));
        Env env = envs.require(org, Objects.requireNonNull(failed.row().envId()));
        if (!writer.needsApproval(env)) {
            start(draft, failed, null, DeployWriter.Request.automaticRollback(Set.of()));
            return;
        }
        DeployHistory history = writer.history(env);
        history.releaseIdsBesides(failed.releaseId())
                .map(id -> releases.require(org, id))
                .filter(release -> history.ranCompletely(release) || history.ran(release, failed.processTypes()))
                .findFirst()
                .ifPresent(release -> writer.start(
                        draft,
                        env,
                        release,
                        DeployWriter.Request.automaticRollback(
                                history.ranCompletely(release) ? Set.of() : Set.copyOf(failed.processTypes()))));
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
        if (writer.needsApproval(env)) {
            offerApprovedRelease(draft, org, env, from, release);
        }
        writer.start(draft, env, release, request);
    }

    /** Words the refusal of a rollback that needs an approval, if another one could start immediately. */
    private void offerApprovedRelease(Draft draft, OrgScope org, Env env, Deploy from, Release release) {
        DeployHistory history = writer.history(env);
        if (history.ranCompletely(release)) {
            return;
        }
        DeployPlan plan = writer.plan(env, release, Set.of(), true);
        if (plan.isEmpty() || history.covers(release, plan)) {
            return;
        }
        history.releaseIdsBesides(from.releaseId())
                .map(id -> releases.require(org, id))
                .filter(history::ranCompletely)
                .findFirst()
                .ifPresent(other -> draft.refuse(Problem.of(
                                ErrorCode.APPROVAL_REQUIRED,
                                "v" + release.number() + " has never run completely in " + env.name()
                                        + ", so it needs an approved deploy; v" + other.number() + " needs none")
                        .withHint("vt rollback --to v" + other.number() + " --app "
                                + env.row().appId() + " --env " + env.name())));
    }
}
