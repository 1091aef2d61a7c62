package dev.vt.control.compute.instance;

import java.util.Set;
import org.jdbi.v3.core.Handle;

/** What the compute domain needs to know about deploys. The deploy domain implements it. */
public interface DeployLookup {
    /** Returns the environments with an unfinished deploy, including one that waits for its release command. */
    Set<String> deployingEnvs(Handle handle);

    /** Whether the deploy has set its desired releases and has not ended. */
    boolean isRollingOut(Handle handle, String deployId);
}
