package dev.vt.control.sites.lifecycle;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.sites.env.EnvSettings;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvEvent;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobKind;
import dev.vt.control.sites.job.JobRun;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.NoFields;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies the settings that an environment has when the job runs. */
final class ConfigureJob extends JobKind<NoFields, EnvSettings> {
    /** The host has applied the other settings, and stays on this version. */
    private record Retained(@Nullable String phpVersion) {}

    private final SiteEnvs envs;

    ConfigureJob(SiteEnvs envs) {
        super("env_configure", NoFields.class, EnvSettings.class);
        this.envs = envs;
    }

    @Override
    protected EnvSettings run(JobRun run, NoFields params) {
        SiteEnv env = run.env();
        try {
            run.playbookWith(type(), run.request(env, params));
        } catch (HostException e) {
            if (e.failure().code().equals("php_switch_failed")) {
                run.commit(draft -> revertPhpVersion(draft, env, e.result().as(Retained.class)));
            }
            throw e;
        }
        return env.settings();
    }

    /** Otherwise the settings would name a version that the site does not run, and every later job would try it again. */
    private void revertPhpVersion(Draft draft, SiteEnv tried, Retained retained) {
        SiteEnv env = envs.get(tried.id());
        if (Objects.equals(env.settings().phpVersion(), tried.settings().phpVersion())) {
            boolean changedSince = !env.settings().equals(tried.settings());
            envs.append(
                    draft.expect(env.key(), env.row().resourceVersion()),
                    env,
                    new SiteEnvEvent.SettingsChanged(
                            env.settings().withPhpVersion(retained.phpVersion()), changedSince));
        }
    }

    @Override
    protected void succeeded(Draft draft, Job job, NoFields params, EnvSettings applied) {
        SiteEnv env = envs.get(job.envId());
        if (env.settingsPending() && env.settings().equals(applied)) {
            envs.append(
                    draft.expect(env.key(), env.row().resourceVersion()),
                    env,
                    new SiteEnvEvent.SettingsChanged(applied, false));
        }
    }
}
