package dev.vt.control.deploy.approval;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.deploy.approval.DeployApproval.Status;
import dev.vt.control.deploy.rollout.Proposal;
import dev.vt.control.deploy.rollout.ReviewedDeploys;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Handler;
import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.principal.CredentialIssuers;
import dev.vt.control.iam.user.User;
import dev.vt.control.iam.user.Users;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Serves the endpoints that request, approve, reject and override deploys. */
public final class ApprovalFeature extends ResourceFeature<DeployApproval, ApprovalEvent> {
    record Decide(
            @Doc("Required for an override.") @Text(max = 500) @Nullable
            String reason) {}

    private static final Duration LIFE = Duration.ofDays(1);
    private static final int MAX_PENDING = 20;
    private static final String DESTRUCTIVE = " (destructive)";
    private static final String PATH = "/v1/orgs/{org_id}/envs/{env_id}/deploy-approvals";
    private static final String ITEM = "/v1/orgs/{org_id}/deploy-approvals/{deploy_approval_id}";
    private static final Access READ = Access.org("envs:read");
    private static final Access WRITE = Access.org("deploys:write");

    private final Approvals approvals;
    private final Envs envs;
    private final Users users;
    private final ReviewedDeploys deploys;

    public ApprovalFeature(ServerContext context, Envs envs, Users users, ReviewedDeploys deploys) {
        super(context, DeployApproval.TYPE, ApprovalEvent.CODEC, new ApprovalProjection());
        this.approvals = new Approvals(context);
        this.envs = envs;
        this.users = users;
        this.deploys = deploys;
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(approvals);
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(OverviewSource.problems("deploy approvals", READ, approvals::problems));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list(
                        "List the deploy approvals of an environment",
                        PATH,
                        READ,
                        call -> all().equal("env_id", env(call).id()),
                        "status"),
                get("Get a deploy approval", ITEM, READ),
                create("Request the approval of a deploy", PATH, WRITE, Proposal.class, this::onCreate)
                        .audited(),
                decision("approve", "Approve another person's deploy, and start it", Status.APPROVED)
                        .withStepUp(),
                decision("override", "Start a deploy without approval, in an emergency", Status.OVERRIDDEN)
                        .withStepUp(),
                decision("reject", "Reject or withdraw a request to deploy", Status.REJECTED));
    }

    private Endpoint decision(String verb, String summary, Status decision) {
        Handler handler = call -> {
            String reason = RequestReader.read(call.bodyObject(), Decide.class).reason();
            new Checks()
                    .that(
                            decision != Status.OVERRIDDEN || (reason != null && !reason.isBlank()),
                            "/reason",
                            "is required for an override")
                    .done();
            return mutate(call, draft -> decide(call, draft, decision, reason));
        };
        return Endpoint.post("deploy_approvals." + verb, ITEM + "/" + verb, WRITE, handler)
                .audited()
                .withSignature(new Signature(
                        summary,
                        decision == Status.REJECTED ? Signature.Kind.UPDATE : Signature.Kind.START,
                        Decide.class,
                        DeployApproval.class));
    }

    private void onCreate(Call call, Draft draft, Proposal proposal) {
        Env env = env(call);
        deploys.rehearse(draft, env, proposal);
        List<String> changes = changes(env, proposal);
        List<DeployApproval> pending = approvals.pending(env.id(), draft.now());
        DeployApproval.Person by = person(call);
        Optional<DeployApproval> same = pending.stream()
                .filter(each -> each.request().deploy().equals(proposal)
                        && each.request().by().equals(by)
                        && sameReleases(each.request().changes(), changes))
                .findFirst();
        if (same.isPresent()) {
            draft.id(name(), same.get().id()).resource(same.get().id());
        } else if (pending.size() >= MAX_PENDING) {
            draft.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            MAX_PENDING + " deploys already await approval; reject those that are out of date")
                    .withHint("vt deploys approvals list --status pending"));
        } else {
            Edit<ApprovalEvent> edit = add(draft, env, "for " + by.name());
            edit.create(new ApprovalEvent.Created(new DeployApproval.Request(
                    proposal, changes, by, draft.now().plus(LIFE))));
            Audit.allowed(draft, call, "deploy_approvals.create", edit.key().id());
        }
    }

    private void decide(Call call, Draft draft, Status decision, @Nullable String reason) {
        DeployApproval approval = find(call);
        Caller caller = call.caller();
        approval.refusal(decision, caller.actor(), caller.administers(Location.of(approval.owner())), draft.now())
                .ifPresent(problem -> {
                    throw new ProblemException(problem);
                });
        if (approval.status() == decision) {
            draft.resource(approval.id());
            return;
        }
        if (decision == Status.APPROVED) {
            requireSecondPerson(caller, approval);
        }
        String deployId = null;
        if (decision != Status.REJECTED) {
            Env env = envs.require(
                    call.org(), Objects.requireNonNull(approval.row().envId()));
            deployId = deploys.start(
                            draft,
                            env,
                            current(env, approval),
                            caller.administers(call.org().orgId()))
                    .orElse(null);
        }
        edit(draft, approval).update(new ApprovalEvent.Decided(decision, person(call), reason, deployId));
        Audit.allowed(draft, call, call.endpoint().operation(), approval.id());
    }

    private void requireSecondPerson(Caller caller, DeployApproval pending) {
        String requester = pending.request().by().id();
        if (new CredentialIssuers(state)
                .of(requester, pending.row().lastEventId(), pending.row().createdAt())
                .contains(caller.actor().id())) {
            throw new ProblemException(Problem.of(
                            ErrorCode.FORBIDDEN,
                            "you issued a credential of the service principal " + requester
                                    + ", so you cannot approve its deploy")
                    .withHint("ask another admin to run: vt deploys approvals approve " + pending.id()));
        }
    }

    /** Returns what the consent to a pending request starts now. */
    private Proposal current(Env env, DeployApproval pending) {
        DeployApproval.Request request = pending.request();
        List<String> changes = changes(env, request.deploy());
        Proposal now = deploys.replanned(env, request.deploy());
        boolean valid = (now.equals(request.deploy()) && sameReleases(request.changes(), changes))
                || (approvals.onlyRolledBackSince(pending)
                        && removals(request.changes()).containsAll(removals(changes)));
        if (!valid) {
            throw new ProblemException(
                    Problem.of(ErrorCode.PLAN_STALE, "the environment has changed since this deploy was requested")
                            .withHint("reject the request, and ask for a new one: vt deploys approvals reject "
                                    + pending.id()));
        }
        return now;
    }

    /** The hash omits the release that is replaced, so on its own it would let an old request undo a newer deploy. */
    private static boolean sameReleases(List<String> lines, List<String> others) {
        Predicate<String> release = line -> line.matches("\\w+ release .*");
        return lines.stream()
                .filter(release)
                .toList()
                .equals(others.stream().filter(release).toList());
    }

    /** Returns the destructive lines without their summaries. */
    private static List<String> removals(List<String> lines) {
        return lines.stream()
                .filter(line -> line.endsWith(DESTRUCTIVE))
                .map(line -> line.replaceFirst(": .*", ""))
                .toList();
    }

    private List<String> changes(Env env, Proposal proposal) {
        return deploys.changes(env, proposal).stream()
                .map(ApprovalFeature::line)
                .toList();
    }

    private static String line(Change change) {
        return change.op() + " " + change.kind() + " " + change.name()
                + (change.summary().isEmpty() ? "" : ": " + change.summary())
                + (change.destructive() ? DESTRUCTIVE : "");
    }

    private DeployApproval.Person person(Call call) {
        String id = call.caller().actor().id();
        return new DeployApproval.Person(id, users.find(id).map(User::email).orElse(id));
    }

    private Env env(Call call) {
        return envs.require(call.org(), call.pathParameter("env_id"));
    }
}
