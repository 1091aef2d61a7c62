package dev.vt.control.sites.uptime;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.sites.env.EnvKind;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.HostRunner;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Serves the uptime and the outages of sites. */
public final class UptimeFeature extends ResourceFeature<UptimeCheck, UptimeEvent> {
    record Setting(boolean enabled) {}

    @Ref("SiteUptimeList")
    record UptimeList(List<SiteUptime> items) {}

    @Ref("SiteOutageList")
    record OutageList(List<Outage> items) {}

    private static final Access READ = Access.org("sites:read");

    private final ServerContext context;
    private final Uptimes uptimes;
    private final SiteEnvs envs;
    private final UptimeMonitor monitor;

    public UptimeFeature(
            ServerContext context,
            Uptimes uptimes,
            SiteEnvs envs,
            SiteHosts hosts,
            Jobs jobs,
            HostRunner runner,
            HostShell shell) {
        super(context, UptimeCheck.TYPE, UptimeEvent.CODEC, new UptimeProjection());
        this.context = context;
        this.uptimes = uptimes;
        this.envs = envs;
        this.monitor = new UptimeMonitor(context, uptimes, envs, hosts, jobs, runner, shell);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(monitor);
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(OverviewSource.problems("site uptime", READ, this::problems));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get("site_uptime.list", "/v1/orgs/{org_id}/site-uptime", READ, this::uptime)
                        .withSignature(new Signature(
                                "List whether each site of an org is up", Signature.Kind.GET, null, UptimeList.class)),
                Endpoint.get("site_outages.list", "/v1/orgs/{org_id}/site-outages", READ, this::outages)
                        .withParameters(Set.of("site_name"))
                        .withSignature(new Signature(
                                "List the latest 100 outages, newest first",
                                Signature.Kind.GET,
                                null,
                                OutageList.class)),
                Endpoint.patch("site_uptime.update", SiteEnvs.PATH + "/uptime", Access.org("sites:write"), this::change)
                        .withSignature(new Signature(
                                "Turn the uptime check of a production environment on or off",
                                Signature.Kind.UPDATE,
                                Setting.class,
                                SiteUptime.class))
                        .audited());
    }

    private Reply uptime(Call call) {
        return Reply.ok(RecordJson.write(new UptimeList(uptimes.of(envs.productionOf(call.org())))));
    }

    private Reply outages(Call call) {
        return Reply.ok(RecordJson.write(new OutageList(uptimes.outages(
                envs.productionOf(call.org()), call.parameter("site_name").orElse(null)))));
    }

    private Reply change(Call call) {
        boolean enabled = RequestReader.read(call.bodyObject(), Setting.class).enabled();
        return context.mutations()
                .run(
                        call,
                        draft -> {
                            SiteEnv env = envs.require(call);
                            if (env.kind() != EnvKind.PRODUCTION) {
                                throw new ProblemException(Problem.of(
                                                ErrorCode.INVALID_ARGUMENT,
                                                "only the production environment of a site has an uptime check")
                                        .withHint("vt sites uptime list"));
                            }
                            UptimeCheck stored = uptimes.check(env).orElse(null);
                            draft.resource(env.id());
                            if (enabled != (stored == null || stored.enabled())) {
                                UptimeEvent updated = new UptimeEvent.Updated(enabled);
                                boolean inOutage = stored != null && stored.downSince() != null;
                                uptimes.append(
                                        draft,
                                        env,
                                        stored,
                                        inOutage
                                                ? List.of(new UptimeEvent.OutageEnded(env.siteName(), false), updated)
                                                : List.of(updated));
                                Audit.allowed(draft, call, call.endpoint().operation(), env.id());
                            }
                        },
                        id -> Optional.of(RecordJson.write(
                                uptimes.of(List.of(envs.get(id))).getFirst())));
    }

    private List<ActiveProblem> problems() {
        return uptimes.all().stream()
                .filter(site -> site.status() == SiteUptime.Status.DOWN)
                .map(site -> ActiveProblem.error(
                        "site_down",
                        envs.get(site.siteEnvId()).subject(),
                        "site " + site.name() + " is down",
                        site.detail() + ", since " + site.downSince(),
                        "vt sites health " + site.name()))
                .toList();
    }
}
