package dev.vt.runtime;

import java.util.Map;

/**
 * The state of a VM as reported by its driver.
 *
 * @param bootId from the spec that it was created with
 * @param labels from the spec
 */
public record VmState(String id, Phase phase, String bootId, Map<String, String> labels) {
    public VmState {
        labels = Map.copyOf(labels);
    }

    public enum Phase {
        ABSENT,
        CREATED,
        RUNNING,
        PAUSED,
        STOPPED
    }
}
