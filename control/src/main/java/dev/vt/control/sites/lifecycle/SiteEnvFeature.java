package dev.vt.control.sites.lifecycle;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.ShortName;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.sites.env.EnvKind;
import dev.vt.control.sites.env.EnvRules;
import dev.vt.control.sites.env.EnvSettings;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvEvent;
import dev.vt.control.sites.env.SiteEnvProjection;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobTarget;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.site.Site;
import dev.vt.control.sites.site.Sites;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Serves the endpoints of site environments. */
public final class SiteEnvFeature extends ResourceFeature<SiteEnv, SiteEnvEvent> {
    private static final int MAX_EXPIRY_HOURS = 365 * 24;

    record Create(
            @ShortName String name,
            @OneOf({"staging", "clone"}) EnvKind kind,

            @Doc("The default is production.") @Schema.Id("senv") @Nullable
            String sourceEnvId,

            @Doc("Required if the org has no preview domain.") @Text(max = 253) @Nullable
            String domain,

            @Doc("For clones. The default is 168.") @Range(min = 1, max = MAX_EXPIRY_HOURS) @Nullable
            Integer expiresInHours)
            implements RequestReader.Rules {
        @Override
        public void check(Checks checks) {
            checks.that(expiresInHours == null || kind == EnvKind.CLONE, "/expires_in_hours", "applies only to clones");
        }
    }

    record Refresh(
            @Doc("The default is the environment from which this one was copied.") @Schema.Id("senv") @Nullable
            String sourceEnvId) {}

    record Expiry(
            @Doc("Counted from now.") @Range(min = 1, max = MAX_EXPIRY_HOURS)
            int expiresInHours) {}

    private static final String OF_SITE = "/v1/orgs/{org_id}/sites/{site_id}/envs";
    private static final Access READ = Access.org("sites:read");
    private static final Access WRITE = Access.org("sites:write");
    private static final int DEFAULT_EXPIRY_HOURS = 7 * 24;

    private final Sites sites;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final EnvLifecycle lifecycle;
    private final CloneExpiry expiry;
    private final RuleEdits rules;

    public SiteEnvFeature(ServerContext context, Sites sites, SiteEnvs envs, Jobs jobs, EnvLifecycle lifecycle) {
        super(context, SiteEnv.TYPE, SiteEnvEvent.CODEC, new SiteEnvProjection());
        this.sites = sites;
        this.envs = envs;
        this.jobs = jobs;
        this.lifecycle = lifecycle;
        this.expiry = new CloneExpiry(context, envs, lifecycle);
        this.rules = new RuleEdits(envs, jobs, lifecycle);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(expiry);
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(OverviewSource.problems("sites", Access.org("sites:read"), envs::problems));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list(
                        "List the environments of an org's sites",
                        "/v1/orgs/{org_id}/site-envs",
                        READ,
                        call -> all().withSite("site_id"),
                        "site_id",
                        "site_name",
                        "name",
                        "kind",
                        "state",
                        "host_id",
                        "include_deleted"),
                create("Create an environment", OF_SITE, WRITE, Create.class, this::onCreate)
                        .withSignature(new Signature(
                                "Copy an environment to a staging environment or a clone",
                                Signature.Kind.START,
                                Create.class,
                                SiteEnv.class))
                        .audited(),
                get("Get a site environment", SiteEnvs.PATH, READ),
                Endpoint.patch("site_envs.configure", SiteEnvs.PATH + "/settings", WRITE, this::configure)
                        .withSignature(new Signature(
                                "Change the settings of an environment and apply them",
                                Signature.Kind.START_MERGE_PATCH,
                                EnvSettings.class,
                                Job.class))
                        .audited(),
                Endpoint.post("site_envs.add_rules", SiteEnvs.PATH + "/rules", WRITE, rules::add)
                        .withSignature(new Signature(
                                "Add redirects, denied paths, headers or cache exclusions",
                                Signature.Kind.START,
                                EnvRules.class,
                                Job.class))
                        .audited(),
                Endpoint.post("site_envs.remove_rules", SiteEnvs.PATH + "/rules/remove", WRITE, rules::remove)
                        .withSignature(new Signature(
                                "Remove redirects, denied paths, headers or cache exclusions",
                                Signature.Kind.START,
                                RuleEdits.Removal.class,
                                Job.class))
                        .audited(),
                Endpoint.put("site_envs.set_expiry", SiteEnvs.PATH + "/expiry", WRITE, this::setExpiry)
                        .withSignature(new Signature(
                                "Change when a clone is deleted", Signature.Kind.UPDATE, Expiry.class, SiteEnv.class))
                        .audited(),
                Endpoint.post("site_envs.refresh", SiteEnvs.PATH + "/refresh", WRITE, this::refresh)
                        .withSignature(new Signature(
                                "Replace the content of a staging environment or clone with a new copy",
                                Signature.Kind.START,
                                Refresh.class,
                                Job.class))
                        .audited(),
                Endpoint.post(
                                "site_envs.reset",
                                SiteEnvs.PATH + "/reset",
                                WRITE,
                                call -> jobs.submit(call, draft -> lifecycle.reset(draft, envs.require(call))))
                        .withSignature(new Signature(
                                "Verify a failed environment and make it active, or repeat its creation",
                                Signature.Kind.START,
                                NoFields.class,
                                Job.class))
                        .audited(),
                Endpoint.delete("site_envs.delete", SiteEnvs.PATH, WRITE, this::delete)
                        .withParameters(SiteFeature.DELETE_PARAMETERS)
                        .withSignature(new Signature(
                                "Delete a staging environment or clone, after a final backup",
                                Signature.Kind.START,
                                null,
                                Job.class))
                        .audited());
    }

    private void onCreate(Call call, Draft draft, Create body) {
        Site site = sites.require(call.org(), call.pathParameter("site_id"));
        SiteEnv source = sibling(call, site.id(), requireNonNullElse(body.sourceEnvId(), site.productionEnvId()));
        Instant expiresAt = body.kind() == EnvKind.CLONE
                ? draft.now().plus(Duration.ofHours(requireNonNullElse(body.expiresInHours(), DEFAULT_EXPIRY_HOURS)))
                : null;
        JobTarget target =
                lifecycle.creation().copy(draft, site, source, body.name(), body.kind(), body.domain(), expiresAt);
        lifecycle.copy(draft, source.orgId(), target);
        Audit.allowed(draft, call, call.endpoint().operation(), requireNonNull(target.siteEnvId()));
    }

    private Reply configure(Call call) {
        UnaryOperator<EnvSettings> patch = RequestReader.readPatch(call.bodyObject(), EnvSettings.class);
        return jobs.submit(call, draft -> {
            SiteEnv env = envs.require(call);
            EnvSettings wanted = patch.apply(env.settings());
            if (!env.settings().sshKeys().containsAll(wanted.sshKeys())
                    && !call.caller().may("sites:login", env.location())) {
                draft.refuse(Problem.of(ErrorCode.INSUFFICIENT_SCOPE, "adding an SSH key needs the scope sites:login"));
            }
            return lifecycle.configure(draft, env, wanted);
        });
    }

    private Reply setExpiry(Call call) {
        Expiry body = RequestReader.read(call.bodyObject(), Expiry.class);
        return mutate(call, draft -> {
            SiteEnv env = envs.require(call);
            if (env.kind() != EnvKind.CLONE) {
                draft.refuse(
                        Problem.of(ErrorCode.INVALID_ARGUMENT, env.label() + " is not a clone; only clones expire"));
            }
            edit(draft, env)
                    .update(new SiteEnvEvent.ExpiryChanged(draft.now().plus(Duration.ofHours(body.expiresInHours()))));
            Audit.allowed(draft, call, call.endpoint().operation(), env.id());
        });
    }

    private Reply refresh(Call call) {
        Refresh body = RequestReader.read(call.bodyObject(), Refresh.class);
        return jobs.submit(call, draft -> {
            SiteEnv env = envs.require(call);
            String sourceId = requireNonNullElse(body.sourceEnvId(), requireNonNullElse(env.sourceEnvId(), env.id()));
            return lifecycle.refresh(draft, env, sibling(call, env.siteId(), sourceId));
        });
    }

    private Reply delete(Call call) {
        return jobs.submit(call, draft -> {
            SiteEnv env = envs.require(call);
            if (env.kind() == EnvKind.PRODUCTION) {
                draft.refuse(Problem.of(ErrorCode.INVALID_ARGUMENT, "production can be deleted only with its site")
                        .withHint("vt sites delete " + env.siteName()));
            }
            return lifecycle.delete(draft, env, SiteFeature.deleteParams(call));
        });
    }

    private SiteEnv sibling(Call call, String siteId, String envId) {
        return envs.find(call.org(), envId)
                .filter(env -> env.siteId().equals(siteId) && !env.row().deleted())
                .orElseThrow(() -> new ProblemException(
                        Problem.of(ErrorCode.INVALID_ARGUMENT, "the source is not an existing environment of this site")
                                .withHint("choose one with --from")));
    }
}
