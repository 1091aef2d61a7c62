package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Plans a deploy for a review, and starts it once it is approved. Thread-safe. */
public final class ReviewedDeploys {

    private final DeployWriter writer;
    private final DeployPolicy policy;
    private final Releases releases;

    ReviewedDeploys(DeployWriter writer, DeployPolicy policy, Releases releases) {
        this.writer = writer;
        this.policy = policy;
        this.releases = releases;
    }

    /** Refuses the draft if the deploy needs no approval or would be refused in spite of one. */
    public void rehearse(Draft draft, Env env, Proposal proposal) {
        if (!policy.needsApproval(env)) {
            draft.refuse(Problem.of(ErrorCode.INVALID_STATE, "a deploy to " + env.name() + " needs no approval"));
        }
        draft.rehearse(trial -> start(trial, env, proposal, true));
    }

    public List<Change> changes(Env env, Proposal proposal) {
        return writer.plan(env, release(env, proposal), Set.copyOf(proposal.processTypes())).changes().stream()
                .filter(change -> !change.op().equals("same"))
                .toList();
    }

    /** Returns the proposal with the hash of its current plan. */
    public Proposal replanned(Env env, Proposal proposal) {
        DeployPlan plan = writer.plan(env, release(env, proposal), Set.copyOf(proposal.processTypes()));
        return new Proposal(proposal.releaseId(), proposal.processTypes(), plan.hash(), proposal.allowDestructive());
    }

    /** Adds the deploy with an admin's permissions, and returns its id. Empty if it is refused or changes nothing. */
    public Optional<String> start(Draft draft, Env env, Proposal proposal, boolean orgAdmin) {
        return writer.start(
                draft,
                env,
                release(env, proposal),
                new DeployWriter.Request(
                        "deploy",
                        Set.copyOf(proposal.processTypes()),
                        proposal.planHash(),
                        proposal.allowDestructive(),
                        true,
                        orgAdmin,
                        DeployWriter.Origin.APPROVAL));
    }

    private Release release(Env env, Proposal proposal) {
        Release release =
                releases.require(new OrgScope(Objects.requireNonNull(env.row().orgId())), proposal.releaseId());
        DeployHandlers.requireSameApp(env, release);
        return release;
    }
}
