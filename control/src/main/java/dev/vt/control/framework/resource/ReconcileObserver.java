package dev.vt.control.framework.resource;

import java.time.Duration;

/**
 * Receives the result of every reconciler run. Called on the reconcilers' threads, so an implementation should only
 * update counters.
 */
@FunctionalInterface
public interface ReconcileObserver {
    void ran(String reconciler, boolean failed, Duration took);
}
