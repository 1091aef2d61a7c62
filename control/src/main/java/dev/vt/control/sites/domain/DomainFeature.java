package dev.vt.control.sites.domain;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.lifecycle.EnvCreation;
import dev.vt.control.sites.lifecycle.EnvLifecycle;
import dev.vt.control.sites.remote.HostRequests;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.settings.OrgSettings;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Serves the endpoints of site domains. */
public final class DomainFeature extends ResourceFeature<SiteDomain, DomainEvent> {
    record Create(
            @Text(max = 253) String hostname,

            @Doc("Make it the primary domain as soon as DNS is correct and it has its certificate.") @OmitEmpty
            boolean primary,

            @Doc("Serve it over HTTP only, without a certificate.") @OmitEmpty
            boolean disableTls) {}

    private static final String ITEM = "/v1/orgs/{org_id}/site-domains/{site_domain_id}";
    private static final Access READ = Access.org("sites:read");
    private static final Access WRITE = Access.org("sites:write");
    /** A site is deleted with the domains of all its environments in one batch. */
    private static final int MAX_DOMAINS_PER_SITE = 30;

    private final SiteDomains domains;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final EnvCreation creation;
    private final AddJob add;
    private final PrimaryJob primary;
    private final RemoveJob remove;
    private final DomainMonitor monitor;

    public DomainFeature(
            ServerContext context,
            SiteHosts hosts,
            SiteEnvs envs,
            OrgSettings settings,
            Jobs jobs,
            EnvLifecycle lifecycle,
            HostRequests requests,
            HostShell shell) {
        super(context, SiteDomain.TYPE, DomainEvent.CODEC, new DomainProjection());
        this.domains = new SiteDomains(context.state());
        this.envs = envs;
        this.jobs = jobs;
        this.creation = lifecycle.creation();
        this.add = jobs.register(new AddJob(domains, envs, context.clock()));
        this.primary = jobs.register(new PrimaryJob(domains, envs));
        this.remove = jobs.register(new RemoveJob(domains, envs, settings));
        this.monitor = new DomainMonitor(context, domains, envs, hosts, shell, jobs, add);
        lifecycle.listen(domains);
        requests.contribute((env, _) -> domains.serverNames(env));
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(monitor);
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(OverviewSource.problems("site domains", Access.org("sites:read"), this::problems));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list(
                        "List the domains of an org's sites",
                        "/v1/orgs/{org_id}/site-domains",
                        READ,
                        call -> all().withSite(SiteEnvs.SITE_OF_ROW),
                        "site_env_id",
                        "hostname",
                        "include_deleted"),
                create("Add a domain", SiteEnvs.PATH + "/domains", WRITE, Create.class, this::onCreate)
                        .withSignature(new Signature(
                                "Add a domain to an environment, even before DNS leads to its host",
                                Signature.Kind.START,
                                Create.class,
                                SiteDomain.class))
                        .audited(),
                get("Get a site domain", ITEM, READ),
                Endpoint.post(
                                "site_domains.check",
                                ITEM + "/check",
                                WRITE,
                                call -> submit(call, add, (_, _) -> Optional.empty()))
                        .withSignature(new Signature(
                                "Check the DNS of a domain and obtain its certificate",
                                Signature.Kind.START,
                                null,
                                Job.class))
                        .audited(),
                Endpoint.post(
                                "site_domains.make_primary",
                                ITEM + "/primary",
                                WRITE,
                                call -> submit(call, primary, DomainFeature::notReady))
                        .withSignature(new Signature(
                                "Make a domain the primary one, and rewrite the URLs in the database",
                                Signature.Kind.START,
                                null,
                                Job.class))
                        .audited(),
                Endpoint.delete(
                                "site_domains.delete",
                                ITEM,
                                WRITE,
                                call -> submit(call, remove, (env, domain) -> remove.obstacle(env, domain.hostname())))
                        .withSignature(new Signature(
                                "Remove a domain and its certificate", Signature.Kind.START, null, Job.class))
                        .audited());
    }

    private void onCreate(Call call, Draft draft, Create body) {
        SiteEnv env = envs.require(call);
        String hostname = EnvCreation.normalize(body.hostname());
        Problem duplicate = Problem.of(ErrorCode.HOSTNAME_TAKEN, env.label() + " already has the hostname " + hostname)
                .withHint("vt sites domains list " + env.label());
        if (domains.serverNames(env).stream().anyMatch(name -> name.name().equals(hostname))) {
            draft.refuse(duplicate);
        }
        if (envs.ofSite(env.siteId()).stream()
                        .mapToInt(each -> domains.ofEnv(each.id()).size())
                        .sum()
                >= MAX_DOMAINS_PER_SITE) {
            draft.refuse(Problem.of(ErrorCode.QUOTA_EXCEEDED, "a site may have " + MAX_DOMAINS_PER_SITE + " domains"));
        }
        var edit = add(draft, env, hostname);
        creation.claimHostname(draft, env.orgId(), env.key(), hostname);
        // The environment owns the claim above, so that one does not exclude a concurrent request for the same
        // environment.
        draft.require(new Precondition.Claim("site_domain", hostname, edit.key()), duplicate);
        edit.create(new DomainEvent.Created(hostname, env.id(), !body.disableTls(), body.primary()));
        jobs.enqueue(draft, add, env, new DomainJob.Params(edit.key().id(), hostname));
        Audit.allowed(draft, call, call.endpoint().operation(), edit.key().id());
    }

    private Reply submit(Call call, DomainJob kind, BiFunction<SiteEnv, SiteDomain, Optional<Problem>> obstacle) {
        return jobs.submit(call, draft -> {
            SiteDomain domain = domains.require(call.org(), call.pathParameter("site_domain_id"));
            SiteEnv env = envs.get(domain.siteEnvId());
            obstacle.apply(env, domain).ifPresent(draft::refuse);
            return jobs.enqueue(draft.id("site_domain", domain.id()), kind, env, DomainJob.Params.of(domain));
        });
    }

    /** All visitors are redirected to the primary domain, so one that does not work would take the site offline. */
    private static Optional<Problem> notReady(SiteEnv env, SiteDomain domain) {
        DomainStatus status = domain.status();
        if (status.ready()) {
            return Optional.empty();
        }
        String cause =
                Optional.ofNullable(status.problem()).orElse("it has not been checked or has no certificate yet");
        String records = status.records().stream()
                .map(record -> record.name() + " " + record.type() + " " + record.value())
                .collect(Collectors.joining(", "));
        String check = "vt sites domains check " + env.label() + " " + domain.hostname() + " --wait";
        return Optional.of(
                Problem.of(ErrorCode.INVALID_STATE, domain.hostname() + " cannot be the primary domain: " + cause)
                        .withHint(
                                status.dns() == DomainStatus.Dns.WRONG
                                        ? "set the DNS records (" + records + "), then run: " + check
                                        : check));
    }

    private List<ActiveProblem> problems() {
        return domains.all().stream()
                .filter(domain -> domain.status().problem() != null)
                .map(domain -> {
                    SiteEnv env = envs.get(domain.siteEnvId());
                    boolean works = domain.status().ready();
                    return new ActiveProblem(
                            works ? ActiveProblem.Severity.WARNING : ActiveProblem.Severity.ERROR,
                            works ? "site_domain_at_risk" : "site_domain_not_ready",
                            env.subject(),
                            "domain " + domain.hostname() + " of site " + env.label()
                                    + (works ? " needs attention" : " is not ready"),
                            domain.status().problem(),
                            "vt sites domains list " + env.label());
                })
                .toList();
    }
}
