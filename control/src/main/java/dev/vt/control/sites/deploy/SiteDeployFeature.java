package dev.vt.control.sites.deploy;

import static java.util.Objects.requireNonNullElse;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Handler;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.sites.backup.SiteBackups;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.release.ReleaseSource;
import dev.vt.control.sites.release.SiteRelease;
import dev.vt.control.sites.release.SiteReleases;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.upload.SiteUploads;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves deploys, updates, rollbacks and health checks of site environments. */
public final class SiteDeployFeature implements Feature {
    record RollbackRequest(
            @Doc("The default is the last healthy release before the current one.")
            @Schema.Id(SiteEnvs.RELEASE_PREFIX)
            @Nullable
            String releaseId) {}

    record AvailableUpdates(List<Update> items) {}

    record DeployKey(
            @Doc("In OpenSSH format. The private key stays on the site host.")
            String publicKey) {}

    private static final Access READ = Access.org("sites:read");
    private static final Access WRITE = Access.org("sites:write");

    private final SiteEnvs envs;
    private final SiteReleases releases;
    private final SiteUploads uploads;
    private final Jobs jobs;
    private final HostShell shell;
    private final DeployJob deployJob;
    private final UpdateJob updateJob;
    private final RollbackJob rollbackJob;
    private final HealthCheckJob healthCheckJob;
    private final ReleaseWatch watch;

    public SiteDeployFeature(
            ServerContext context,
            Supplier<Duration> automaticRollback,
            SiteEnvs envs,
            SiteReleases releases,
            SiteUploads uploads,
            SiteBackups backups,
            Jobs jobs,
            HostShell shell) {
        this.envs = envs;
        this.releases = releases;
        this.uploads = uploads;
        this.jobs = jobs;
        this.shell = shell;
        this.deployJob = jobs.register(new DeployJob(envs, releases, uploads));
        this.updateJob = jobs.register(new UpdateJob(releases, backups));
        this.rollbackJob = jobs.register(new RollbackJob(releases));
        this.healthCheckJob = jobs.register(new HealthCheckJob(releases));
        this.watch = new ReleaseWatch(context, automaticRollback, envs, releases, jobs);
    }

    public UpdateJob updateJob() {
        return updateJob;
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(watch);
    }

    @Override
    public String name() {
        return "site_deploy";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                start(
                        "deploy",
                        "Deploy a git ref or an archive to a site environment",
                        DeployRequest.class,
                        this::deploy),
                start(
                        "update",
                        "Update WordPress, plugins and themes, after a backup",
                        UpdateRequest.class,
                        this::update),
                start("rollback", "Make an earlier release current", RollbackRequest.class, this::rollBack),
                start("health-check", "Check the health of the current release", NoFields.class, this::checkHealth),
                query("updates", "List the available updates of WordPress, plugins and themes", AvailableUpdates.class),
                query(
                        "deploy-key",
                        "Get the SSH key with which the environment reads git repositories",
                        DeployKey.class));
    }

    @FunctionalInterface
    private interface Starter<B> {
        /** Returns the id of the job that it queued. */
        String queue(Draft draft, SiteEnv env, B body);
    }

    private <B extends Record> Endpoint start(String action, String summary, Class<B> request, Starter<B> starter) {
        Handler handler = call -> {
            B body = RequestReader.read(call.bodyObject(), request);
            return jobs.submit(call, draft -> starter.queue(draft, envs.require(call), body));
        };
        return Endpoint.post("site_envs." + action.replace('-', '_'), SiteEnvs.PATH + "/" + action, WRITE, handler)
                .withSignature(new Signature(summary, Signature.Kind.START, request, Job.class))
                .audited();
    }

    private Endpoint query(String path, String summary, Class<? extends Record> response) {
        String name = path.replace('-', '_');
        Handler handler = call -> {
            SiteEnv env = envs.require(call);
            if (!env.installed()) {
                throw new ProblemException(Problem.of(ErrorCode.INVALID_STATE, env.label() + " is not installed yet")
                        .withHint("vt sites describe " + env.label()));
            }
            return Reply.ok(RecordJson.write(shell.query(env, name, new NoFields(), response)));
        };
        return Endpoint.get("site_envs." + name, SiteEnvs.PATH + "/" + path, READ, handler)
                .withSignature(new Signature(summary, Signature.Kind.GET, null, response));
    }

    private String deploy(Draft draft, SiteEnv env, DeployRequest body) {
        String releaseId = draft.newId(SiteEnvs.RELEASE_PREFIX);
        DeployJob.Params params;
        if (body.uploadId() != null) {
            params = new DeployJob.Params(
                    releaseId,
                    null,
                    null,
                    body.uploadId(),
                    uploads.require(env.orgId(), body.uploadId()).name());
        } else if (body.gitUrl() != null) {
            params = new DeployJob.Params(
                    releaseId, body.gitUrl(), requireNonNullElse(body.gitRef(), "HEAD"), null, null);
        } else {
            ReleaseSource last = releases.latestGitSource(env)
                    .orElseThrow(() -> refusal(
                            ErrorCode.INVALID_ARGUMENT,
                            env.label() + " has not been deployed from git yet",
                            "vt sites deploy " + env.label() + " --git URL --wait"));
            params = new DeployJob.Params(
                    releaseId, last.gitUrl(), body.gitRef() == null ? last.gitRef() : body.gitRef(), null, null);
        }
        return jobs.enqueue(draft.id("site_release", releaseId), deployJob, env, params);
    }

    private String update(Draft draft, SiteEnv env, UpdateRequest body) {
        return jobs.enqueue(
                draft, updateJob, env, new UpdateJob.Params(draft.newId(SiteEnvs.RELEASE_PREFIX), body, null));
    }

    private String rollBack(Draft draft, SiteEnv env, RollbackRequest body) {
        String id = body.releaseId();
        String listing = "vt sites releases " + env.label();
        SiteRelease target = id == null
                ? releases.rollbackTarget(env)
                        .orElseThrow(() -> refusal(
                                ErrorCode.INVALID_STATE,
                                env.label() + " has no earlier healthy release; restore a backup instead",
                                "vt sites backups list " + env.label()))
                : releases.find(env, id)
                        .orElseThrow(() -> refusal(
                                ErrorCode.INVALID_ARGUMENT, id + " is not a release of " + env.label(), listing));
        if (!target.retained()) {
            throw refusal(ErrorCode.INVALID_STATE, "release " + target.id() + " is no longer on the host", listing);
        }
        return jobs.enqueue(
                draft.id("site_release", target.id()), rollbackJob, env, new RollbackJob.Params(target.id()));
    }

    private String checkHealth(Draft draft, SiteEnv env, NoFields body) {
        return jobs.enqueue(draft, healthCheckJob, env, body);
    }

    private static ProblemException refusal(ErrorCode code, String message, String fix) {
        return new ProblemException(Problem.of(code, message).withHint(fix));
    }
}
