package dev.vt.control.sites.lifecycle;

import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.network.route.Routes;
import dev.vt.control.sites.env.EnvKind;
import dev.vt.control.sites.env.EnvSettings;
import dev.vt.control.sites.env.RuleChecks;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvEvent;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobTarget;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.settings.OrgSettings;
import dev.vt.control.sites.site.SiteState;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Queues the jobs that create, change and delete environments. Thread-safe once the wiring is complete. */
public final class EnvLifecycle {
    private final List<EnvListener> listeners = new CopyOnWriteArrayList<>();
    private final SiteHosts hosts;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final EnvCreation creation;
    private final FillJob<FillJob.Install> install;
    private final FillJob<FillJob.Copy> copy;
    private final FillJob<FillJob.Copy> refresh;
    private final ConfigureJob configure;
    private final ResetJob reset;
    private final DeleteJob deleteEnv;
    private final DeleteJob deleteSite;

    public EnvLifecycle(SiteHosts hosts, SiteEnvs envs, OrgSettings settings, Routes routes, Jobs jobs) {
        this.hosts = hosts;
        this.envs = envs;
        this.jobs = jobs;
        this.creation = new EnvCreation(hosts, envs, settings, routes, listeners);
        this.install = jobs.register(
                new FillJob<>("site_create", FillJob.Install.class, SiteState.CREATING, true, envs, listeners));
        this.copy = jobs.register(
                new FillJob<>("env_create", FillJob.Copy.class, SiteState.CLONING, true, envs, listeners));
        this.refresh = jobs.register(
                new FillJob<>("env_refresh", FillJob.Copy.class, SiteState.CLONING, false, envs, listeners));
        this.configure = jobs.register(new ConfigureJob(envs));
        this.reset = jobs.register(new ResetJob(envs));
        this.deleteEnv = jobs.register(new DeleteJob("env_delete", envs, listeners));
        this.deleteSite = jobs.register(new DeleteJob("site_delete", envs, listeners));
    }

    public void listen(EnvListener listener) {
        listeners.add(listener);
    }

    /** Records that a job has replaced the content of its environment, with a new release. */
    public void filled(Draft draft, Job job, String releaseId, HostResult result) {
        SiteEnv env = envs.get(job.envId());
        envs.append(draft, env, new SiteEnvEvent.ReleaseChanged(releaseId));
        listeners.forEach(listener -> listener.filled(draft, job, env, releaseId, result));
    }

    /** Lets the features forget what they knew from the environment's previous host. */
    public void moved(Draft draft, SiteEnv env) {
        listeners.forEach(listener -> listener.moved(draft, env));
    }

    public EnvCreation creation() {
        return creation;
    }

    /** Records new settings and queues the job that applies them. Returns the id of the job. */
    public String configure(Draft draft, SiteEnv env, EnvSettings wanted) {
        String version = wanted.phpVersion();
        if (version != null && !version.equals(env.settings().phpVersion())) {
            hosts.get(env.hostId()).requirePhp(version);
        }
        if (!wanted.rulesOrNone().equals(env.settings().rulesOrNone())) {
            Set<String> hostnames = Stream.of(env.primaryDomain(), env.previewHostname())
                    .filter(Objects::nonNull)
                    .collect(Collectors.toSet());
            new RuleChecks(env.label(), hostnames).check(wanted.rulesOrNone());
        }
        envs.append(
                draft.expect(env.key(), env.row().resourceVersion()),
                env,
                new SiteEnvEvent.SettingsChanged(wanted, true));
        return jobs.enqueue(draft, configure, env, new NoFields());
    }

    void install(Draft draft, String orgId, JobTarget target, FillJob.Install params) {
        jobs.enqueue(draft, install, orgId, target, params);
    }

    void copy(Draft draft, String orgId, JobTarget target) {
        jobs.enqueue(draft, copy, orgId, target, newRelease(draft));
    }

    String refresh(Draft draft, SiteEnv env, SiteEnv source) {
        if (env.kind() == EnvKind.PRODUCTION) {
            draft.refuse(Problem.of(
                            ErrorCode.INVALID_ARGUMENT,
                            "production cannot be refreshed, because that would discard its data")
                    .withHint("vt sites promote --help"));
        } else if (env.id().equals(source.id())) {
            draft.refuse(Problem.of(ErrorCode.INVALID_ARGUMENT, "an environment cannot be refreshed from itself"));
        }
        return jobs.enqueue(draft, refresh, env, source, newRelease(draft));
    }

    /** Queues the verification of a failed environment, or its creation again if that is what failed. */
    String reset(Draft draft, SiteEnv env) {
        if (env.state() != SiteState.FAILED) {
            throw new ProblemException(Problem.of(
                    ErrorCode.INVALID_STATE,
                    env.label() + " is " + JsonColumns.text(env.state()) + "; only a failed environment can be reset"));
        }
        if (env.installed()) {
            return jobs.enqueue(draft, reset, env, new NoFields());
        }
        // The state changes now, so that a second reset cannot queue a second creation.
        String sourceId = env.sourceEnvId();
        envs.setState(
                draft.expect(env.key(), env.row().resourceVersion()),
                env,
                sourceId == null ? SiteState.CREATING : SiteState.CLONING);
        Optional<String> queued = sourceId == null
                ? jobs.latest(env, install).map(job -> jobs.enqueue(draft, install, env, install.params(job)))
                : jobs.latest(env, copy)
                        .map(job -> jobs.enqueue(draft, copy, env, envs.get(sourceId), copy.params(job)));
        String command = env.kind() == EnvKind.PRODUCTION ? "vt sites delete " : "vt sites envs delete ";
        return queued.orElseThrow(() -> new ProblemException(Problem.of(
                        ErrorCode.INVALID_STATE,
                        "the creation of " + env.label() + " cannot be repeated; delete it and create it again")
                .withHint(command + env.label())));
    }

    /** Deleting production deletes its site. */
    String delete(Draft draft, SiteEnv env, DeleteJob.Params params) {
        draft.change(new Change(
                "delete",
                env.kind() == EnvKind.PRODUCTION ? "site" : "site_env",
                env.id(),
                env.label(),
                "deletion queued",
                true));
        return jobs.enqueue(draft, deletion(env), env, params);
    }

    Optional<Job> latestDeletion(SiteEnv env) {
        return jobs.latest(env, deletion(env));
    }

    private DeleteJob deletion(SiteEnv env) {
        return env.kind() == EnvKind.PRODUCTION ? deleteSite : deleteEnv;
    }

    private static FillJob.Copy newRelease(Draft draft) {
        return new FillJob.Copy(draft.newId(SiteEnvs.RELEASE_PREFIX));
    }
}
