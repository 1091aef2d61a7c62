package dev.vt.control.iam.orgpolicy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.token.Tokens;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.Projection;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Serves the endpoints that read, preview and change the policy of an org. */
public record OrgPolicyFeature(Mutations mutations, OrgPolicies policies, Tokens tokens, List<Violation.Source> sources)
        implements Feature {
    @Ref("OrgPolicyPreview")
    record Preview(List<Violation> violations) {}

    private static final String PATH = "/v1/orgs/{org_id}/policy";
    private static final Access ADMIN = Access.org("orgs:admin");

    @Override
    public String name() {
        return StoredPolicy.TYPE.name();
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        OrgPolicyEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new OrgPolicyProjection());
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get("org_policy.get", PATH, Access.org("orgs:read"), call -> Reply.resource(json(call)))
                        .withSignature(
                                new Signature("Get the policy of an org", Signature.Kind.GET, null, Response.class)),
                Endpoint.post("org_policy.preview", PATH + "/preview", ADMIN, this::preview)
                        .withoutKey()
                        .withSignature(new Signature(
                                "List what a policy would refuse, without changing anything",
                                Signature.Kind.GET,
                                OrgPolicy.class,
                                Preview.class)),
                Endpoint.put("org_policy.set", PATH, ADMIN, this::set)
                        .ownersOnly()
                        .audited()
                        .withStepUp()
                        .withSignature(new Signature(
                                "Replace the policy of an org",
                                Signature.Kind.UPDATE,
                                OrgPolicy.class,
                                Response.class)));
    }

    @Ref("OrgPolicyResource")
    record Response(
            OrgPolicy rules,
            @Doc("0 until the first change.") int resourceVersion) {}

    private ObjectNode json(Call call) {
        return RecordJson.write(policies.stored(call.org().orgId())
                .map(stored -> new Response(stored.rules(), stored.row().resourceVersion()))
                .orElse(new Response(OrgPolicy.NONE, 0)));
    }

    private static OrgPolicy body(Call call) {
        OrgPolicy policy = RequestReader.read(call.bodyObject(), OrgPolicy.class);
        policy.check();
        return policy;
    }

    private Reply preview(Call call) {
        OrgPolicy policy = body(call);
        return Reply.ok(RecordJson.write(new Preview(sources.stream()
                .flatMap(source -> source.violations(call.org().orgId(), policy).stream())
                .toList())));
    }

    private Reply set(Call call) {
        OrgPolicy wanted = body(call);
        refuseLockOut(call.caller(), wanted);
        return mutations.run(call, draft -> store(call, draft, wanted), _ -> Optional.of(json(call)));
    }

    private void store(Call call, Draft draft, OrgPolicy wanted) {
        String orgId = call.org().orgId();
        Optional<StoredPolicy> stored = policies.stored(orgId);
        if (wanted.equals(stored.map(StoredPolicy::rules).orElse(OrgPolicy.NONE))) {
            draft.resource(orgId);
            return;
        }
        if (stored.isPresent()) {
            StoredPolicy.TYPE
                    .edit(draft, OrgPolicyEvent.CODEC, stored.get())
                    .update(new OrgPolicyEvent.Updated(wanted));
        } else {
            Edit<OrgPolicyEvent> edit = StoredPolicy.TYPE
                    .add(draft, OrgPolicyEvent.CODEC, Owner.org(orgId), StoredPolicy.NAME)
                    .requireAlive(new AggregateKey("org", orgId));
            draft.race(new Precondition.Claim("org_policy", orgId, edit.key()));
            // To the caller, the policy has always existed.
            edit.update(new OrgPolicyEvent.Created(wanted));
        }
        Audit.allowed(draft, call, "org_policy.set", orgId);
    }

    private void refuseLockOut(Caller owner, OrgPolicy wanted) {
        tokens.find(owner.actor().id(), owner.tokenId())
                .flatMap(token -> policies.refusal(wanted, owner, token.row().createdAt()))
                .ifPresent(problem -> {
                    throw new ProblemException(new Problem(
                            ErrorCode.INVALID_STATE,
                            "this policy would lock you out: " + problem.detail(),
                            problem.hint(),
                            Map.of()));
                });
    }
}
