package dev.vt.control.previews.policy;

import static java.util.Objects.requireNonNullElse;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.apps.app.App;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.http.Signature.Kind;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.postgres.api.TemporaryForks;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.manifest.PreviewManifest;
import java.util.List;
import java.util.Optional;

/** Serves the endpoints of an app's preview policy. */
public final class PreviewPolicyFeature extends ResourceFeature<PreviewPolicy, PreviewPolicyEvent> {
    private static final String PATH = "/v1/orgs/{org_id}/apps/{app_id}/preview-policy";
    private static final Access ADMIN = Access.org("orgs:admin");

    private final AppsDomain apps;
    private final PreviewPolicies policies;
    private final TemporaryForks forks;

    public PreviewPolicyFeature(
            ServerContext context, AppsDomain apps, PreviewPolicies policies, TemporaryForks forks) {
        super(context, PreviewPolicy.TYPE, PreviewPolicyEvent.CODEC, new PreviewPolicyProjection());
        this.apps = apps;
        this.policies = policies;
        this.forks = forks;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list(
                        "List the preview policies of an org's apps",
                        "/v1/orgs/{org_id}/preview-policies",
                        Access.org("previews:read"),
                        _ -> all(),
                        "app_id"),
                Endpoint.get(
                                "preview_policies.get",
                                PATH,
                                Access.org("previews:read"),
                                call -> Reply.resource(type().json(policies.require(app(call)))))
                        .withSignature(
                                new Signature("Get the preview policy of an app", Kind.GET, null, PreviewPolicy.class)),
                Endpoint.patch("preview_policies.set", PATH, ADMIN, this::set)
                        .withSignature(new Signature(
                                "Enable previews, or change their policy",
                                Kind.CREATE,
                                PolicyChange.class,
                                PreviewPolicy.class))
                        .audited(),
                Endpoint.delete("preview_policies.delete", PATH, ADMIN, this::disable)
                        .withSignature(new Signature(
                                "Disable previews, and delete those that exist",
                                Kind.DELETE,
                                null,
                                PreviewPolicy.class))
                        .audited());
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(policies.sealedRecords());
    }

    private App app(Call call) {
        return apps.apps.require(call.org(), call.pathParameter("app_id"));
    }

    private Reply set(Call call) {
        PolicyChange change = RequestReader.read(call.bodyObject(), PolicyChange.class);
        return mutate(call, draft -> {
            App app = app(call);
            Optional<PreviewPolicy> old = policies.of(app.id());
            PreviewPolicy.Settings settings =
                    change.applyTo(old.map(PreviewPolicy::settings).orElse(PreviewPolicy.Settings.DEFAULT));
            PreviewPolicy.Fork fork = settings.database();
            if (fork != null) {
                forks.requireForkable(call, fork.sourceId(), fork.scrubbed());
            }
            String oldScrub = old.map(policies::scrub).orElse("");
            String scrub = fork != null && fork.scrubbed() ? requireNonNullElse(change.scrubSql(), oldScrub) : "";
            String id = old.map(PreviewPolicy::id).orElseGet(() -> enable(draft, app, settings));
            draft.resource(id);
            if (old.isPresent()) {
                if (old.get().settings().equals(settings) && scrub.equals(oldScrub)) {
                    return;
                }
                edit(draft, old.get()).update(new PreviewPolicyEvent.Updated(settings));
            }
            policies.setScrub(draft, id, scrub);
            Audit.allowed(draft, call, call.endpoint().operation(), app.id());
        });
    }

    private String enable(Draft draft, App app, PreviewPolicy.Settings settings) {
        Optional<Env> existing = apps.envs.of(app.id()).stream()
                .filter(env -> env.name().equals(PreviewManifest.TEMPLATE))
                .findFirst();
        if (existing.isPresent() && !apps.desired.of(existing.get().id()).isEmpty()) {
            draft.refuse(Problem.of(
                            ErrorCode.NAME_TAKEN,
                            "the app already runs an environment named preview, whose secrets every preview would receive")
                    .withHint("vt envs update preview --name staging"));
        }
        Owner template = existing.map(Env::owner)
                .orElseGet(() -> Envs.create(draft, app.owner(), PreviewManifest.TEMPLATE, true));
        Edit<PreviewPolicyEvent> edit = type().add(draft, PreviewPolicyEvent.CODEC, template, "previews")
                .requireAlive(app.key());
        draft.race(new Precondition.Claim("preview_policy", app.id(), edit.key()));
        edit.create(new PreviewPolicyEvent.Created(settings));
        return edit.key().id();
    }

    private Reply disable(Call call) {
        return mutate(call, draft -> {
            App app = app(call);
            policies.of(app.id()).ifPresent(policy -> {
                policies.delete(draft, policy);
                Audit.allowed(draft, call, call.endpoint().operation(), app.id());
            });
        });
    }
}
