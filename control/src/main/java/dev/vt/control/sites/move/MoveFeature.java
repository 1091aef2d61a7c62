package dev.vt.control.sites.move;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.sites.backup.BackupScope;
import dev.vt.control.sites.backup.SiteBackup;
import dev.vt.control.sites.backup.SiteBackups;
import dev.vt.control.sites.env.EnvKind;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.HostStatus;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobKind;
import dev.vt.control.sites.job.JobTarget;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.lifecycle.EnvLifecycle;
import dev.vt.control.sites.site.Site;
import dev.vt.control.sites.site.SiteEvent;
import dev.vt.control.sites.site.Sites;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves the endpoints that move a site, and that recover the sites of a lost host. */
public final class MoveFeature implements Feature {
    record Move(
            @Doc("The new host.") @Schema.Id("shost") String hostId,

            @Doc("Do not back up the environments first.") @OmitEmpty
            boolean skipBackup) {}

    record Recover(
            @Doc("Another host, or the site's own after it was reinstalled and provisioned.") @Schema.Id("shost")
            String hostId) {}

    @Ref("SiteRecoverySource")
    record Source(
            @Schema.Id("site") String siteId,

            @Doc("The environment's name on the command line.")
            String target,

            EnvKind kind,

            @Doc("When the newest backup of the database was taken. Absent unless the files have a backup too.")
            @Nullable
            Instant databaseTakenAt,

            @Nullable Instant filesTakenAt,

            @Doc("A recovery of the environment that has not finished.") @Schema.Id("job") @Nullable
            String jobId) {}

    record SiteHostRecovery(List<Source> environments) {}

    private record Backups(SiteBackup database, SiteBackup files) {}

    private static final String SITE = "/v1/orgs/{org_id}/sites/{site_id}";
    private static final Access ADMIN = Access.org("sites:admin");

    private final SiteHosts hosts;
    private final Sites sites;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final SiteBackups backups;
    private final StaleCopies staleCopies;
    private final MoveJob moveJob;
    private final RecoverJob recoverJob;

    public MoveFeature(
            ServerContext context,
            SiteHosts hosts,
            Sites sites,
            SiteEnvs envs,
            Jobs jobs,
            SiteBackups backups,
            EnvLifecycle lifecycle) {
        this.hosts = hosts;
        this.sites = sites;
        this.envs = envs;
        this.jobs = jobs;
        this.backups = backups;
        this.staleCopies = new StaleCopies(context, hosts, sites, jobs);
        Relocation relocation = new Relocation(hosts, sites, envs, lifecycle);
        this.moveJob = jobs.register(new MoveJob(relocation, backups, context.clock()));
        this.recoverJob = jobs.register(new RecoverJob(relocation, backups, staleCopies));
    }

    @Override
    public String name() {
        return "site_move";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(staleCopies);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.post("sites.move", SITE + "/move", ADMIN, this::move)
                        .withSignature(new Signature(
                                "Move a site and all its environments to another host",
                                Signature.Kind.START,
                                Move.class,
                                Job.class))
                        .audited(),
                Endpoint.post("sites.recover", SITE + "/recover", ADMIN, this::recover)
                        .withSignature(new Signature(
                                "Restore a site whose host is lost; the response is the job of production, and each copy gets another",
                                Signature.Kind.START,
                                Recover.class,
                                Job.class))
                        .audited(),
                Endpoint.get(
                                "site_hosts.preview_recovery",
                                "/v1/orgs/{org_id}/site-hosts/{site_host_id}/recovery",
                                Access.org("sites:read"),
                                this::previewRecovery)
                        .withSignature(new Signature(
                                "List the backups from which the sites of a host would be recovered",
                                Signature.Kind.GET,
                                null,
                                SiteHostRecovery.class)));
    }

    private Reply move(Call call) {
        Move body = RequestReader.read(call.bodyObject(), Move.class);
        return jobs.submit(call, draft -> {
            Site site = sites.require(call.org(), call.pathParameter("site_id"));
            SiteHost host = target(call, draft, body.hostId());
            SiteEnv production = envs.get(site.productionEnvId());
            refuseIfUnfinished(draft, site, moveJob);
            refuseIfUnfinished(draft, site, recoverJob);
            if (site.hostId().equals(host.id())) {
                draft.refuse(Problem.of(ErrorCode.INVALID_STATE, site.name() + " is already on host " + host.name())
                        .withHint("vt sites hosts list"));
            }
            SiteHost source = hosts.get(site.hostId());
            if (source.status() == HostStatus.UNREACHABLE) {
                String message = "host " + source.name()
                        + " was unreachable at its last check; if it is lost, recover its sites from their backups";
                draft.refuse(Problem.of(ErrorCode.INVALID_STATE, message)
                        .withHint("vt sites hosts recover " + source.name() + " --to " + host.name() + " --dry-run"));
            }
            MoveJob.obstacle(envs.ofSite(site.id())).ifPresent(draft::refuse);
            Jobs.requireUsable(draft, production, false);
            draft.expect(site.key(), site.row().resourceVersion())
                    .append(SiteEvent.CODEC.encode(site.key(), site.owner(), new SiteEvent.MoveRequested(host.id())));
            MoveJob.Params params = new MoveJob.Params(site.hostId(), body.skipBackup());
            return jobs.enqueue(draft, moveJob, production.orgId(), on(host, production, null), params);
        });
    }

    private Reply recover(Call call) {
        Recover body = RequestReader.read(call.bodyObject(), Recover.class);
        return jobs.submit(call, draft -> {
            Site site = sites.require(call.org(), call.pathParameter("site_id"));
            SiteHost host = target(call, draft, body.hostId());
            SiteEnv production = envs.get(site.productionEnvId());
            refuseIfUnfinished(draft, site, recoverJob);
            RecoverJob.obstacle(production, hosts.get(site.hostId()), host).ifPresent(draft::refuse);
            if (newest(production).isEmpty()) {
                draft.refuse(Problem.of(
                                ErrorCode.BACKUP_NOT_USABLE,
                                site.name() + " has no backup of both its database and its files")
                        .withHint("vt sites backups list " + site.name()));
            }
            String jobId = enqueueRecovery(draft, host, production, null);
            List<SiteEnv> all = envs.ofSite(site.id());
            for (SiteEnv copy : all) {
                if (copy.kind() != EnvKind.PRODUCTION && copy.installed()) {
                    SiteEnv source = all.stream()
                            .filter(env -> env.id().equals(copy.sourceEnvId()))
                            .findFirst()
                            .orElse(production);
                    enqueueRecovery(draft, host, copy, source);
                }
            }
            draft.id("job", jobId).started("job", jobId);
            return jobId;
        });
    }

    /** @param source the environment to copy if this one has no backup */
    private String enqueueRecovery(Draft draft, SiteHost host, SiteEnv env, @Nullable SiteEnv source) {
        String releaseId = draft.newId(SiteEnvs.RELEASE_PREFIX);
        Optional<Backups> from = newest(env);
        RecoverJob.Params params = from.map(found -> new RecoverJob.Params(
                        found.files().id(), found.database().id(), releaseId))
                .orElse(new RecoverJob.Params(null, null, releaseId));
        return jobs.enqueue(draft, recoverJob, env.orgId(), on(host, env, from.isPresent() ? null : source), params);
    }

    private Reply previewRecovery(Call call) {
        SiteHost host = hosts.require(call.org(), call.pathParameter("site_host_id"));
        List<Source> sources = sites.onHost(host.id()).stream()
                .sorted(Comparator.comparing(Site::name))
                .flatMap(site -> envs.ofSite(site.id()).stream())
                .filter(env -> env.installed() || env.kind() == EnvKind.PRODUCTION)
                .map(this::source)
                .toList();
        return Reply.ok(RecordJson.write(new SiteHostRecovery(sources)));
    }

    private Source source(SiteEnv env) {
        Optional<Backups> from = newest(env);
        return new Source(
                env.siteId(),
                env.label(),
                env.kind(),
                from.map(found -> found.database().takenAt()).orElse(null),
                from.map(found -> found.files().takenAt()).orElse(null),
                jobs.latest(env, recoverJob)
                        .filter(job -> job.finishedAt() == null)
                        .map(Job::id)
                        .orElse(null));
    }

    private Optional<Backups> newest(SiteEnv env) {
        return backups.newestWith(env, BackupScope.DB)
                .flatMap(database ->
                        backups.newestWith(env, BackupScope.FILES).map(files -> new Backups(database, files)));
    }

    private SiteHost target(Call call, Draft draft, String hostId) {
        SiteHost host = hosts.require(call.org(), hostId);
        if (!host.provisioned()) {
            draft.refuse(Problem.of(ErrorCode.INVALID_STATE, "host " + host.name() + " is not provisioned")
                    .withHint("vt sites hosts provision " + host.name() + " --wait"));
        } else if (host.status() == HostStatus.UNREACHABLE) {
            draft.refuse(Problem.of(ErrorCode.INVALID_STATE, "host " + host.name() + " is unreachable")
                    .withHint("vt sites hosts check " + host.name()));
        }
        return host;
    }

    private void refuseIfUnfinished(Draft draft, Site site, JobKind<?, ?> kind) {
        jobs.unfinishedOfSite(site.id()).stream()
                .filter(job -> job.type().equals(kind.type()))
                .findFirst()
                .ifPresent(job -> draft.refuse(Problem.of(
                                ErrorCode.INVALID_STATE,
                                site.name() + " is already on its way to host "
                                        + hosts.get(job.on().hostId()).name())
                        .withHint("vt sites jobs logs " + job.id() + " --follow")));
    }

    private static JobTarget on(SiteHost host, SiteEnv env, @Nullable SiteEnv source) {
        return new JobTarget(env.label(), host.id(), env.siteId(), env.id(), source == null ? null : source.id());
    }
}
