package dev.vt.control.sites.lifecycle;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvEvent;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobRun;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.eventlog.Owner;

/** Lets a feature take part in the life of environments. The methods with a draft may run more than once, and change nothing else. */
public interface EnvListener {
    /** The request to create an environment was accepted. The environment is not in the views yet. */
    default void created(Draft draft, Owner owner, String envId, SiteEnvEvent.Created event) {}

    /** Runs in the job that refreshes an environment, before its content is replaced. */
    default void beforeRefresh(JobRun run, SiteEnv env) {}

    /**
     * A job of type {@code site_create}, {@code env_create}, {@code env_refresh}, {@code env_restore} or {@code site_import} has succeeded. The same draft makes the release current.
     *
     * @param result the results of the playbook's steps
     */
    default void filled(Draft draft, Job job, SiteEnv env, String releaseId, HostResult result) {}

    /** The environment is on another host, or on a reinstalled one. */
    default void moved(Draft draft, SiteEnv env) {}

    /** Runs in the job that deletes an installed environment, unless the user declined the final backup. A failure stops the deletion. */
    default void beforeDelete(JobRun run, SiteEnv env) {}

    /** The same draft deletes the environment and releases all claims that it owns. */
    default void deleted(Draft draft, SiteEnv env) {}
}
