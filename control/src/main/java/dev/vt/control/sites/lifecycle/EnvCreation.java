package dev.vt.control.sites.lifecycle;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.control.network.route.Routes;
import dev.vt.control.sites.env.EnvKind;
import dev.vt.control.sites.env.EnvSettings;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvEvent;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHostEvent;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.JobTarget;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.settings.OrgSettings;
import dev.vt.control.sites.settings.SiteSettings;
import dev.vt.control.sites.site.Site;
import dev.vt.control.sites.site.SiteEvent;
import dev.vt.control.sites.site.SiteState;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Hostname;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds new sites and environments to a draft, with their names, hostnames and quota. The caller queues the job that fills them. */
public final class EnvCreation {
    static final String PRODUCTION = "production";

    /** A site is deleted with all its environments in one batch. */
    private static final int MAX_ENVS_PER_SITE = 20;

    private final SiteHosts hosts;
    private final SiteEnvs envs;
    private final OrgSettings settings;
    private final Routes routes;
    private final List<EnvListener> listeners;

    EnvCreation(SiteHosts hosts, SiteEnvs envs, OrgSettings settings, Routes routes, List<EnvListener> listeners) {
        this.hosts = hosts;
        this.envs = envs;
        this.settings = settings;
        this.routes = routes;
        this.listeners = listeners;
    }

    /**
     * Adds a site and its production environment, and makes the site the draft's resource.
     *
     * @param hostId may be null if the org has exactly one host
     * @param domain may be null if the org has a preview domain
     * @param phpVersion null for the host's default
     */
    public JobTarget site(
            Draft draft,
            OrgScope org,
            String name,
            @Nullable String hostId,
            @Nullable String domain,
            @Nullable String phpVersion) {
        SiteHost host = host(org, hostId);
        if (phpVersion != null) {
            host.requirePhp(phpVersion);
        }
        AggregateKey site = Site.TYPE.key(draft.newId(Site.TYPE.idPrefix()));
        String envId = draft.newId(SiteEnv.TYPE.idPrefix());
        draft.expect(site, 0)
                .require(new Precondition.Alive(host.key()), Refusals.deletedProblem())
                .require(
                        new Precondition.Claim("site_name:" + org.orgId(), name, site),
                        ErrorCode.NAME_TAKEN,
                        "the org has another site named " + name)
                .require(Quotas.one(org.orgId(), Dimension.MAX_SITES))
                .append(SiteEvent.CODEC.encode(site, host.owner(), new SiteEvent.Created(name, host.id(), envId)))
                .id("site", site.id())
                .resource(site.id())
                .change(Change.create("site", site.id(), name));
        // Advances the version of the host, so that a concurrent deletion of the host sees this site.
        hosts.append(
                draft.expect(host.key(), host.row().resourceVersion()), host, new SiteHostEvent.SiteAdded(site.id()));
        Addresses addresses = addresses(org.orgId(), envId, domain);
        add(
                draft,
                org.orgId(),
                envId,
                new SiteEnvEvent.Created(
                        PRODUCTION,
                        EnvKind.PRODUCTION,
                        site.id(),
                        name,
                        host.id(),
                        null,
                        addresses.preview(),
                        addresses.domain(),
                        addresses.url(),
                        EnvSettings.defaults(EnvKind.PRODUCTION).withPhpVersion(phpVersion),
                        null));
        return new JobTarget(name, host.id(), site.id(), envId, null);
    }

    /** Adds a staging environment or a clone, and makes it the draft's resource. */
    JobTarget copy(
            Draft draft,
            Site site,
            SiteEnv source,
            String name,
            EnvKind kind,
            @Nullable String domain,
            @Nullable Instant expiresAt) {
        if (site.state() == SiteState.DELETING) {
            draft.refuse(Problem.of(ErrorCode.INVALID_STATE, site.name() + " is being deleted"));
        }
        if (envs.ofSite(site.id()).size() >= MAX_ENVS_PER_SITE) {
            draft.refuse(Problem.of(ErrorCode.QUOTA_EXCEEDED, "a site may have " + MAX_ENVS_PER_SITE + " environments")
                    .withHint("vt sites envs list " + site.name()));
        }
        Jobs.requireUsable(draft.expect(site.key(), site.row().resourceVersion()), source, false);
        String envId = draft.newId(SiteEnv.TYPE.idPrefix());
        String label = site.name() + "/" + name;
        draft.id("site", site.id()).resource(envId).change(Change.create("site_env", envId, label));
        Addresses addresses = addresses(source.orgId(), envId, domain);
        add(
                draft,
                source.orgId(),
                envId,
                new SiteEnvEvent.Created(
                        name,
                        kind,
                        site.id(),
                        site.name(),
                        site.hostId(),
                        source.id(),
                        addresses.preview(),
                        addresses.domain(),
                        addresses.url(),
                        source.settings().forCopy(kind),
                        expiresAt));
        return new JobTarget(label, site.hostId(), site.id(), envId, source.id());
    }

    /** Claims a hostname for an environment, in the claim space that routes use too. */
    public void claimHostname(Draft draft, String orgId, AggregateKey env, String hostname) {
        Problem taken = Problem.of(
                ErrorCode.HOSTNAME_TAKEN, "the hostname " + hostname + " is in use by another site or route");
        if (routes.reservation(hostname, draft.now())
                .filter(reserved -> !reserved.orgId().equals(orgId))
                .isPresent()) {
            draft.refuse(taken);
        }
        draft.require(new Precondition.Claim("hostname", hostname, env), taken);
    }

    private void add(Draft draft, String orgId, String envId, SiteEnvEvent.Created created) {
        AggregateKey env = SiteEnv.TYPE.key(envId);
        draft.expect(env, 0)
                .require(
                        new Precondition.Claim("site_env_name:" + created.siteId(), created.name(), env),
                        ErrorCode.NAME_TAKEN,
                        "the site has another environment named " + created.name())
                .append(SiteEnvEvent.CODEC.encode(env, Owner.org(orgId), created))
                .id("site_env", envId);
        Stream.of(created.primaryDomain(), created.previewHostname())
                .filter(Objects::nonNull)
                .forEach(hostname -> claimHostname(draft, orgId, env, hostname));
        listeners.forEach(listener -> listener.created(draft, Owner.org(orgId), envId, created));
    }

    private record Addresses(
            @Nullable String preview, @Nullable String domain, String url) {}

    private Addresses addresses(String orgId, String envId, @Nullable String domain) {
        SiteSettings ofOrg = settings.of(orgId);
        String previewDomain = ofOrg.previewDomain();
        if (previewDomain == null && domain == null) {
            throw new ProblemException(
                    Problem.of(
                                    ErrorCode.INVALID_ARGUMENT,
                                    "the environment needs a domain, because the org has no preview domain")
                            .withHint(
                                    "pass --domain, or point a wildcard DNS record at the host and run: vt sites settings set --preview-domain preview.example.com"));
        }
        String preview = previewDomain == null ? null : envId.substring(envId.indexOf('_') + 1) + "." + previewDomain;
        if (domain == null) {
            return new Addresses(preview, null, ofOrg.previewUrl(requireNonNull(preview)));
        }
        // The environment moves to HTTPS once the domain has its certificate.
        return new Addresses(preview, normalize(domain), "http://" + normalize(domain));
    }

    /** @throws ProblemException {@code hostname_invalid} */
    public static String normalize(String domain) {
        return Hostname.normalize(domain)
                .filter(name -> !Hostname.isIpLiteral(name))
                .orElseThrow(() -> new ProblemException(
                        Problem.of(ErrorCode.HOSTNAME_INVALID, "the domain is not a valid hostname")
                                .withHint("give a name such as shop.example.com, without a scheme, port or path")));
    }

    private SiteHost host(OrgScope org, @Nullable String hostId) {
        List<SiteHost> candidates = hostId == null ? hosts.inOrg(org.orgId()) : List.of(hosts.require(org, hostId));
        if (candidates.isEmpty()) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_STATE, "the org has no site host")
                    .withHint("vt sites hosts add web1 --address ADDRESS"));
        }
        if (candidates.size() > 1) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_ARGUMENT, "the org has several site hosts")
                    .withHint("choose one, for example with --host "
                            + candidates.getFirst().name()));
        }
        SiteHost host = candidates.getFirst();
        if (!host.provisioned()) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_STATE, "host " + host.name() + " is not provisioned")
                            .withHint("vt sites hosts provision " + host.name() + " --wait"));
        }
        return host;
    }
}
