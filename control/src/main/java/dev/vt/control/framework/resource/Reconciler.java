package dev.vt.control.framework.resource;

import java.time.Duration;

/**
 * Moves the actual state towards the desired state. A reconciler takes no input, reads the views, and is idempotent. It
 * does not retry; the next period is the retry. It runs only on the leader, on its own virtual thread, and never
 * concurrently with itself.
 */
public interface Reconciler {
    /** Returns the name for logs, in kebab case. */
    String name();

    /**
     * Returns the time from the end of one run to the start of the next, unless an event wakes the reconciler earlier.
     */
    Duration period();

    /** Whether an event of this type should wake it. */
    default boolean wakesOn(String eventType) {
        return false;
    }

    ReconcileReport reconcile();
}
