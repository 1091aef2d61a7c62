package dev.vt.control.sites.promotion;

import static java.util.Objects.requireNonNull;

import dev.vt.control.cluster.config.section.SitesSection;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.sites.backup.SiteBackups;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.release.SiteReleases;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves drift checks and promotions. The environment in each path is the source, such as staging. */
public final class PromotionFeature implements Feature {
    record SitePromotionPreview(
            String source,
            String target,
            @Doc("Whether no guard blocks the promotion.") boolean allowed,

            @Doc("The guards that need a drift check are absent if there is none.")
            List<Guard> guards,

            @Nullable SiteDriftCheck driftCheck) {}

    private static final Access READ = Access.org("sites:read");
    private static final Access WRITE = Access.org("sites:write");

    private final Clock clock;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final PromotionFacts facts;
    private final PromoteJob promoteJob;

    public PromotionFeature(
            Clock clock,
            Supplier<SitesSection> config,
            SiteHosts hosts,
            SiteEnvs envs,
            Jobs jobs,
            SiteBackups backups,
            SiteReleases releases) {
        this.clock = clock;
        this.envs = envs;
        this.jobs = jobs;
        this.facts = new PromotionFacts(config, hosts, envs, jobs, backups, jobs.register(new DriftCheckJob()));
        this.promoteJob = jobs.register(new PromoteJob(facts, releases));
    }

    @Override
    public String name() {
        return "site_promotion";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.post("site_envs.check_drift", SiteEnvs.PATH + "/drift-check", WRITE, this::checkDrift)
                        .withSignature(new Signature(
                                "Compare an environment with the one from which it was copied",
                                Signature.Kind.START,
                                null,
                                Job.class))
                        .audited(),
                Endpoint.get("site_envs.get_drift_check", SiteEnvs.PATH + "/drift-check", READ, this::latestCheck)
                        .withSignature(new Signature(
                                "Get the latest drift check of an environment",
                                Signature.Kind.GET,
                                null,
                                SiteDriftCheck.class)),
                Endpoint.post("site_envs.preview_promotion", SiteEnvs.PATH + "/promotion-preview", READ, this::preview)
                        .withoutKey()
                        .withSignature(new Signature(
                                "Evaluate the guards of a promotion",
                                Signature.Kind.GET,
                                Promotion.class,
                                SitePromotionPreview.class)),
                Endpoint.post("site_envs.promote", SiteEnvs.PATH + "/promote", WRITE, this::promote)
                        .withSignature(new Signature(
                                "Promote an environment to the one from which it was copied",
                                Signature.Kind.START,
                                Promotion.class,
                                Job.class))
                        .audited());
    }

    private Reply checkDrift(Call call) {
        return jobs.submit(call, draft -> {
            SiteEnv source = envs.require(call);
            return jobs.enqueue(draft, facts.driftJob(), source, facts.targetOf(source), new NoFields());
        });
    }

    private Reply latestCheck(Call call) {
        SiteEnv source = envs.require(call);
        return Reply.ok(RecordJson.write(facts.check(source, facts.targetOf(source), null)
                .orElseThrow(() ->
                        new ProblemException(Problem.of(ErrorCode.NOT_FOUND, source.label() + " has no drift check")
                                .withHint("vt sites drift " + source.label())))));
    }

    private Reply preview(Call call) {
        Promotion request = RequestReader.read(call.bodyObject(), Promotion.class);
        SiteEnv source = envs.require(call);
        SiteEnv target = facts.targetOf(source);
        PromotionGuards.Facts current =
                facts.of(clock.instant(), source, target, request.driftCheckId(), isAdmin(call, target));
        List<Guard> guards = PromotionGuards.evaluate(request, current);
        return Reply.ok(RecordJson.write(new SitePromotionPreview(
                source.label(), target.label(), guards.stream().noneMatch(Guard::blocks), guards, current.check())));
    }

    private Reply promote(Call call) {
        Promotion request = RequestReader.read(call.bodyObject(), Promotion.class);
        return jobs.submit(call, draft -> {
            SiteEnv source = envs.require(call);
            SiteEnv target = facts.targetOf(source);
            PromotionGuards.Facts current =
                    facts.of(draft.now(), source, target, request.driftCheckId(), isAdmin(call, target));
            PromotionGuards.refusal(PromotionGuards.evaluate(request, current)).ifPresent(problem -> {
                throw new ProblemException(problem);
            });
            PromoteJob.Params params = new PromoteJob.Params(
                    draft.newId(SiteEnvs.RELEASE_PREFIX),
                    requireNonNull(current.check()).id(),
                    request,
                    current.admin());
            return jobs.enqueue(draft, promoteJob, target, source, params);
        });
    }

    private static boolean isAdmin(Call call, SiteEnv env) {
        return call.caller().may("sites:admin", env.location());
    }
}
