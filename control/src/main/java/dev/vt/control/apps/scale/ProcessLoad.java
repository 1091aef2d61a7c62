package dev.vt.control.apps.scale;

import dev.vt.manifest.ProcessSpec;
import org.jspecify.annotations.Nullable;

/**
 * The current load of all instances of an autoscaled process together. A figure is null if it is unknown or has no target.
 *
 * @param cpuMillis CPU milliseconds per second
 * @param missing why the real load may be higher; null if every edge or instance was measured
 */
public record ProcessLoad(
        @Nullable Double requestsInFlight,
        @Nullable Double cpuMillis,
        @Nullable String missing) {
    /** Measures loads. Thread-safe. */
    @FunctionalInterface
    public interface Source {
        ProcessLoad of(String envId, ProcessSpec process);
    }
}
