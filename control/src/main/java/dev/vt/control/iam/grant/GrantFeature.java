package dev.vt.control.iam.grant;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.auth.ResourceDirectory;
import dev.vt.control.iam.auth.RoleChanges;
import dev.vt.control.iam.user.Emails;
import dev.vt.control.iam.user.User;
import dev.vt.control.iam.user.Users;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Set;

/** Serves the endpoints of grants. */
public final class GrantFeature extends ResourceFeature<Grant, GrantEvent> {
    record Create(
            @Text(min = 3, max = 254) String email,

            @Doc("admin, developer, readonly or the name of a custom role.") @Name
            String role,

            @Doc("The id of the org, or of a project, app, environment or site.") @Text(min = 1, max = 64)
            String resource) {}

    @Ref("Grant")
    record Response(
            @JsonUnwrapped AggregateRow row,
            @Schema.Id String userId,
            String email,
            String role,
            @Schema.Id String resource,

            @Doc("org, project/P, app/P/A, env/P/A/E or site/S; the id if the resource was deleted.")
            String resourcePath,

            @Doc("manual, or the id of the identity provider that maintains the grant.")
            String source) {}

    /** Keeps the deletion of all grants of a user within one batch. */
    private static final int MAX_PER_USER = 100;

    private static final String PATH = "/v1/orgs/{org_id}/grants";
    private static final String ITEM = PATH + "/{grant_id}";
    private static final Access READ = Access.org("orgs:read");
    private static final Access ADMIN = Access.org("orgs:admin");

    private final ServerContext context;
    private final Grants grants;
    private final Users users;
    private final ResourceDirectory directory;
    private final RoleChanges roleChanges;

    public GrantFeature(
            ServerContext context, Grants grants, Users users, ResourceDirectory directory, RoleChanges roleChanges) {
        super(context, Grant.TYPE, GrantEvent.CODEC, new GrantProjection());
        this.context = context;
        this.grants = grants;
        this.users = users;
        this.directory = directory;
        this.roleChanges = roleChanges;
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(new GrantReconciler(grants, context.system()));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.list(
                                "grants.list",
                                PATH,
                                READ,
                                Set.of("email", "role", "resource", "include_deleted"),
                                this::page)
                        .withSignature(
                                new Signature("List the grants of an org", Signature.Kind.LIST, null, Response.class)),
                Endpoint.post("grants.create", PATH, ADMIN, this::grant)
                        .withSignature(new Signature(
                                "Give a user a role on the org, a project, an app, an environment or a site",
                                Signature.Kind.CREATE,
                                Create.class,
                                Response.class))
                        .audited()
                        .withStepUp(),
                Endpoint.get(
                                "grants.get",
                                ITEM,
                                READ,
                                call -> Reply.resource(
                                        json(grants.require(call.org(), call.pathParameter("grant_id")))))
                        .withSignature(new Signature("Get a grant", Signature.Kind.GET, null, Response.class)),
                delete("Revoke a grant", ITEM, ADMIN, this::onDelete).audited().withStepUp());
    }

    private Reply page(Call call) {
        ListQuery query = all().in(call.org())
                .filter(call, "email")
                .filter(call, "role")
                .filter(call, "resource")
                .live(call);
        return state.read(handle -> query.rows(call, handle, (row, _) -> Grant.of(row), Grant::id))
                .reply(this::json);
    }

    private Reply grant(Call call) {
        Create body = RequestReader.read(call.bodyObject(), Create.class);
        String email = Emails.normal(body.email());
        new Checks()
                .that(Emails.valid(email), "/email", "must be an email address")
                .done();
        return context.mutations()
                .run(
                        call,
                        draft -> onCreate(call, draft, email, new Assignment(body.role(), body.resource())),
                        id -> grants.find(call.org(), id).map(this::json));
    }

    /** If an equal grant exists, the response shows it and nothing changes. */
    private void onCreate(Call call, Draft draft, String email, Assignment wanted) {
        String orgId = call.org().orgId();
        grants.requireGrantable(call, wanted);
        User user = users.byEmail(email)
                .orElseThrow(() -> new ProblemException(Problem.of(
                                ErrorCode.NOT_FOUND,
                                "no user has the address " + email + "; an operator must invite them first")
                        .withHint("vt users create " + email)));
        List<Grant> existing = grants.ofUser(orgId, user.id());
        for (Grant grant : existing) {
            if (grant.source().equals(Grant.MANUAL) && grant.assignment().equals(wanted)) {
                draft.id("grant", grant.id()).resource(grant.id());
                return;
            }
        }
        if (existing.size() >= MAX_PER_USER) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_STATE, "a user can have at most " + MAX_PER_USER + " grants in an org")
                            .withHint("grant the role on a project or on the org instead"));
        }
        String id = grants.create(draft, orgId, user.id(), email, Grant.MANUAL, wanted)
                .orElseThrow(Refusals::notFound);
        draft.require(new Precondition.Alive(new AggregateKey("org", orgId)))
                .created()
                .id("grant", id)
                .resource(id);
        roleChanges.changed(draft, user.id());
        Audit.allowed(draft, call, "grants.create", id);
    }

    private void onDelete(Call call, Draft draft, Grant grant) {
        if (!grant.source().equals(Grant.MANUAL) && !grant.row().deleted()) {
            draft.refuse(Problem.of(
                            ErrorCode.INVALID_STATE, "single sign-on maintains this grant, and would create it again")
                    .withHint(
                            "remove the user from the group at the identity provider, or remove the group's mapping"));
        } else if (edit(draft, grant).delete(new GrantEvent.Deleted())) {
            Audit.allowed(draft, call, "grants.delete", grant.id());
        }
    }

    private ObjectNode json(Grant grant) {
        String path = directory.path(grant.orgId(), grant.resource()).orElse(grant.resource());
        return RecordJson.write(new Response(
                grant.row(), grant.userId(), grant.email(), grant.role(), grant.resource(), path, grant.source()));
    }
}
