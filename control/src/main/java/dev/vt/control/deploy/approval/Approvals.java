package dev.vt.control.deploy.approval;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Finds the approvals that need attention, and expires old requests on the leader. Thread-safe. */
public final class Approvals extends ResourceQueries<DeployApproval> implements Reconciler {
    private final ServerContext context;

    public Approvals(ServerContext context) {
        super(context.state(), DeployApproval.TYPE);
        this.context = context;
    }

    List<DeployApproval> pending(String envId, Instant now) {
        return select("status = 'pending' AND env_id = ?", envId).stream()
                .filter(approval -> approval.statusAt(now) == DeployApproval.Status.PENDING)
                .toList();
    }

    /** Returns the releases that await a decision. */
    public static List<String> releaseIds(Handle handle) {
        return handle.createQuery("SELECT * FROM deploy_approvals WHERE status = 'pending'")
                .map((row, _) -> DeployApproval.of(row).request().deploy().releaseId())
                .list();
    }

    /** Returns the ids of the deploys that were approved only for the process types that they name. */
    public Set<String> limitedDeploys(String envId) {
        return select("status IN ('approved', 'overridden') AND env_id = ? AND deploy_id IS NOT NULL", envId).stream()
                .filter(approval -> !approval.request().deploy().processTypes().isEmpty())
                .map(approval -> requireNonNull(approval.deployId()))
                .collect(Collectors.toSet());
    }

    /** Whether vt has rolled the environment back since a pending request, and no user has deployed to it or changed its settings. */
    boolean onlyRolledBackSince(DeployApproval pending) {
        AggregateRow row = pending.row();
        return state.read(handle -> handle.select("""
                SELECT coalesce(bool_and(actor_type = 'system'), false) FROM log.events
                WHERE org_id = ? AND event_id > ? AND env_id = ? AND event_type IN ('deploy.created', 'env.updated')""", row.orgId(), row.lastEventId(), row.envId())
                .mapTo(Boolean.class)
                .one());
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
