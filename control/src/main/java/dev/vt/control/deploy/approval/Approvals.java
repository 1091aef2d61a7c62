package dev.vt.control.deploy.approval;

import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;

/** Finds the approvals that need attention, and expires old requests on the leader. Thread-safe. */
final class Approvals extends ResourceQueries<DeployApproval> implements Reconciler {
    private final ServerContext context;

    Approvals(ServerContext context) {
        super(context.state(), DeployApproval.TYPE);
        this.context = context;
    }

    List<DeployApproval> pending(String envId, Instant now) {
        return select("status = 'pending' AND env_id = ?", envId).stream()
                .filter(approval -> approval.statusAt(now) == DeployApproval.Status.PENDING)
                .toList();
    }

    /** As problems, requests and overrides reach the org's alert channels. */
    List<ActiveProblem> problems() {
        Instant since = context.clock().instant().minus(ActiveProblem.FAILURE_SHOWN_FOR);
        return select(
                        "status = 'pending' OR (status = 'overridden' AND updated_at > ?)",
                        since.atOffset(ZoneOffset.UTC))
                .stream()
                .map(Approvals::problem)
                .toList();
    }

    private static ActiveProblem problem(DeployApproval approval) {
        Subject env = Subject.env(approval.owner());
        String fix = "vt deploys approvals describe " + approval.id();
        DeployApproval.Person admin = approval.decidedBy();
        return admin == null
                ? ActiveProblem.warning(
                        "deploy_approval_pending",
                        env,
                        "a deploy by " + approval.request().by().name() + " awaits approval",
                        null,
                        fix)
                : ActiveProblem.warning(
                        "deploy_approval_overridden",
                        env,
                        admin.name() + " deployed without approval",
                        approval.reason(),
                        fix);
    }

    @Override
    public String name() {
        return "approval-expiry";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(1);
    }

    @Override
    public ReconcileReport reconcile() {
        List<DeployApproval> pending = select("status = 'pending'");
        return ReconcileReport.of(
                pending.size(),
                pending.stream()
                        .filter(approval ->
                                approval.statusAt(context.clock().instant()) == DeployApproval.Status.EXPIRED)
                        .map(this::expire)
                        .toList());
    }

    private SystemMutations.Outcome expire(DeployApproval approval) {
        return context.system()
                .asSystem(
                        "approvals",
                        draft -> DeployApproval.TYPE
                                .edit(draft, ApprovalEvent.CODEC, approval)
                                .update(new ApprovalEvent.Expired()));
    }
}
