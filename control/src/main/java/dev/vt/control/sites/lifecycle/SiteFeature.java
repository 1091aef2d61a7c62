package dev.vt.control.sites.lifecycle;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reach;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.HostStatus;
import dev.vt.control.sites.host.PhpVersions;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobStatus;
import dev.vt.control.sites.job.JobTarget;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.site.Site;
import dev.vt.control.sites.site.SiteEvent;
import dev.vt.control.sites.site.SiteProjection;
import dev.vt.control.sites.site.SiteState;
import dev.vt.control.sites.site.Sites;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves the endpoints of sites. */
public final class SiteFeature extends ResourceFeature<Site, SiteEvent> {
    record Create(
            @Name String name,

            @Doc("Required if the org has several hosts.") @Schema.Id("shost") @Nullable
            String hostId,

            @Doc("Required if the org has no preview domain.") @Text(max = 253) @Nullable
            String domain,

            @Doc("The default is the name.") @Text(min = 1, max = 200) @Nullable
            String title,

            @Doc("The default is admin.") @Text(max = 60, pattern = "^[A-Za-z0-9_][A-Za-z0-9_.@-]*$") @Nullable
            String adminUser,

            @Doc("The default is the address of the user who creates the site.")
            @Text(max = 100, pattern = "^[^@\\s]+@[^@\\s]+\\.[^@\\s]+$")
            @Nullable
            String adminEmail,

            @Doc("The default is the latest release.") @Text(max = 20, pattern = "^\\d+\\.\\d+(\\.\\d+)?$") @Nullable
            String wordpressVersion,

            @Doc("The default is the host's.") @Text(max = 5, pattern = PhpVersions.PATTERN) @Nullable
            String phpVersion) {}

    @Ref("SiteOverview")
    record Overview(long runningJobs, long queuedJobs, long hosts, long activeHosts, long sites, long failedSites) {}

    static final Set<String> DELETE_PARAMETERS = Set.of("skip_backup", "forget");

    private static final String PATH = "/v1/orgs/{org_id}/sites";
    private static final String ITEM = PATH + "/{site_id}";
    private static final Access READ = Access.org("sites:read");

    private final SiteHosts hosts;
    private final Sites sites;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final EnvLifecycle lifecycle;
    private final Function<Caller, Optional<String>> emailOf;

    public SiteFeature(
            ServerContext context,
            SiteHosts hosts,
            Sites sites,
            SiteEnvs envs,
            Jobs jobs,
            EnvLifecycle lifecycle,
            Function<Caller, Optional<String>> emailOf) {
        super(context, Site.TYPE, SiteEvent.CODEC, new SiteProjection());
        this.hosts = hosts;
        this.sites = sites;
        this.envs = envs;
        this.jobs = jobs;
        this.lifecycle = lifecycle;
        this.emailOf = emailOf;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list(
                        "List the sites of an org",
                        PATH,
                        READ,
                        call -> all().withSite("id"),
                        "name",
                        "state",
                        "host_id",
                        "include_deleted"),
                create("Create a site", PATH, Access.org("sites:write"), Create.class, this::onCreate)
                        .withSignature(new Signature(
                                "Create a site with a new WordPress installation",
                                Signature.Kind.START,
                                Create.class,
                                Site.class))
                        .audited(),
                get("Get a site", ITEM, READ),
                Endpoint.delete("sites.delete", ITEM, Access.org("sites:admin"), this::delete)
                        .withParameters(DELETE_PARAMETERS)
                        .withSignature(new Signature(
                                "Delete a site and all its environments, after a final backup",
                                Signature.Kind.START,
                                null,
                                Job.class))
                        .audited(),
                Endpoint.get("sites.overview", "/v1/orgs/{org_id}/site-overview", READ, this::overview)
                        .withSignature(new Signature(
                                "Count the jobs, hosts and sites of an org",
                                Signature.Kind.GET,
                                null,
                                Overview.class)));
    }

    static DeleteJob.Params deleteParams(Call call) {
        return new DeleteJob.Params(call.flag("skip_backup"), call.flag("forget"));
    }

    private void onCreate(Call call, Draft draft, Create body) {
        JobTarget target = lifecycle
                .creation()
                .site(draft, call.org(), body.name(), body.hostId(), body.domain(), body.phpVersion());
        String email = Optional.ofNullable(body.adminEmail())
                .or(() -> emailOf.apply(call.caller()))
                .orElseThrow(() -> new ProblemException(Problem.of(
                                ErrorCode.INVALID_ARGUMENT, "WordPress needs the e-mail address of its administrator")
                        .withHint("pass --admin-email")));
        FillJob.Install params = new FillJob.Install(
                draft.newId(SiteEnvs.RELEASE_PREFIX),
                requireNonNullElse(body.title(), body.name()),
                requireNonNullElse(body.adminUser(), "admin"),
                email,
                body.wordpressVersion());
        lifecycle.install(draft, call.org().orgId(), target, params);
        Audit.allowed(draft, call, call.endpoint().operation(), requireNonNull(target.siteId()));
    }

    private Reply delete(Call call) {
        return jobs.submit(call, draft -> {
            Site site = sites.require(call.org(), call.pathParameter("site_id"));
            return lifecycle.delete(draft.id("site", site.id()), envs.get(site.productionEnvId()), deleteParams(call));
        });
    }

    private Reply overview(Call call) {
        String orgId = call.org().orgId();
        Reach reach = call.org().reach();
        List<Job> unfinished = jobs.unfinished().stream()
                .filter(job ->
                        job.orgId().equals(orgId) && reach.containsSite(job.on().siteId()))
                .toList();
        long running = unfinished.stream()
                .filter(job -> job.status() == JobStatus.RUNNING)
                .count();
        List<SiteHost> ownHosts = reach.isWholeOrg() ? hosts.inOrg(orgId) : List.of();
        List<Site> ownSites = sites.inOrg(orgId).stream()
                .filter(site -> reach.containsSite(site.id()))
                .toList();
        return Reply.ok(RecordJson.write(new Overview(
                running,
                unfinished.size() - running,
                ownHosts.size(),
                ownHosts.stream()
                        .filter(host -> host.status() == HostStatus.ACTIVE)
                        .count(),
                ownSites.size(),
                ownSites.stream()
                        .filter(site -> site.state() == SiteState.FAILED)
                        .count())));
    }
}
