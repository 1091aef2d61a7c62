package dev.vt.control.iam.principal;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves the endpoints of trust rules. */
public final class TrustRuleFeature extends ResourceFeature<TrustRule, TrustRuleEvent> {
    private static final String PATH = "/v1/orgs/{org_id}/trust-rules";
    private static final String ITEM = PATH + "/{trust_rule_id}";
    private static final Access READ = Access.org("orgs:read");
    private static final Access ADMIN = Access.org("orgs:admin");
    private static final int MAX_RULES = 20;

    record Create(@Schema.Id("sp") String principalId, TrustRule.Match match) implements RequestReader.Rules {
        @Override
        public void check(Checks checks) {
            checks.that(
                            match.claims().keySet().stream().allMatch(name -> name.matches("[a-z][a-z0-9_]{0,63}")),
                            "/match/claims",
                            "must have names of lower-case letters, digits and underscores")
                    .that(
                            match.claims().values().stream().noneMatch(value -> value.contains("*")),
                            "/match/claims",
                            "are compared exactly, so they cannot have a wildcard");
        }
    }

    private final Principals principals;
    private final TrustRules rules;
    private final Supplier<CiIssuers> issuers;

    public TrustRuleFeature(ServerContext context, Supplier<CiIssuers> issuers) {
        super(context, TrustRule.TYPE, TrustRuleEvent.CODEC, new TrustRuleProjection());
        this.principals = new Principals(context.state());
        this.rules = new TrustRules(context.state());
        this.issuers = issuers;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list("List the rules by which CI jobs sign in", PATH, READ, _ -> all(), "principal_id"),
                create("Let CI jobs sign in as a service principal", PATH, ADMIN, Create.class, this::onCreate)
                        .audited()
                        .withStepUp(),
                get("Get a trust rule", ITEM, READ),
                delete("Delete a trust rule", ITEM, ADMIN, this::onDelete).audited());
    }

    private void onCreate(Call call, Draft draft, Create body) {
        Principal principal = principals
                .find(call.org(), body.principalId())
                .filter(found -> !found.row().deleted())
                .orElseThrow(Refusals::notFound);
        // A rule is a credential, so the caller must already have all of the principal's scopes.
        PrincipalDecider.excess(principal.scopes(), PrincipalHandlers.grantable(call))
                .ifPresent(draft::refuse);
        TrustRule.Match match = body.match();
        issuers.get().require(match.issuer());
        match.provider()
                .weakness(match.claims(), principal.scopes())
                .ifPresent(reason -> draft.refuse(
                        Problem.of(ErrorCode.INVALID_ARGUMENT, reason).withHint("vt orgs trust-rules create --help")));
        List<TrustRule> existing = rules.of(principal);
        Optional<TrustRule> same =
                existing.stream().filter(rule -> rule.match().equals(match)).findFirst();
        if (same.isPresent()) {
            draft.resource(same.get().id());
            return;
        }
        if (existing.size() >= MAX_RULES) {
            draft.refuse(
                    Problem.of(ErrorCode.INVALID_STATE, "a service principal can have " + MAX_RULES + " trust rules")
                            .withHint("vt orgs trust-rules list"));
        }
        draft.expect(principal.key(), principal.row().resourceVersion());
        Edit<TrustRuleEvent> edit = add(draft, call.org(), match.issuer());
        edit.create(new TrustRuleEvent.Created(principal.id(), match));
        Audit.allowed(draft, call, call.endpoint().operation(), edit.key().id());
    }

    private void onDelete(Call call, Draft draft, TrustRule rule) {
        if (edit(draft, rule).delete(new TrustRuleEvent.Deleted())) {
            Audit.allowed(draft, call, call.endpoint().operation(), rule.id());
        }
    }
}
