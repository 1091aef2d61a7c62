package dev.vt.control.compute.instance;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** What the compute domain needs to know about deploys. The deploy domain implements it. */
public interface DeployLookup {
    /** Returns the environments with an unfinished deploy, including one that waits for its release command. */
    Set<String> deployingEnvs(Handle handle);

    /** Returns, by environment id, when the latest deploy of each of these environments was created. */
    Map<String, Instant> latestDeployTimes(Handle handle, Set<String> envIds);

    /** Whether the deploy has set its desired releases and has not ended. */
    boolean isRollingOut(Handle handle, String deployId);
}
