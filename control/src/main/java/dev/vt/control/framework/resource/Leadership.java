package dev.vt.control.framework.resource;

import java.util.OptionalLong;

/**
 * Reports whether this server is the leader. Reconcilers run only on the leader, and their batches carry its epoch.
 * Thread-safe.
 */
@FunctionalInterface
public interface Leadership {
    /** Returns the epoch of the newest {@code cluster.leader_changed} event if it names this server. */
    OptionalLong epoch();
}
