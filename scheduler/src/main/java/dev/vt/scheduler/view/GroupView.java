package dev.vt.scheduler.view;

import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A group to plan.
 *
 * @param priority 0–1000; higher priorities are placed first
 * @param spec null if there is no desired release, or the environment is deleted
 * @param scale the count that a user set; empty: {@code scalingMin} applies
 * @param instances the unfinished instances: live, still wanted, or not yet reported stopped
 * @param failures the replacements since the hash or the desired count last changed
 * @param blocked null: not blocked
 * @param dependsOn the process types of the same environment that start first
 */
public record GroupView(
        GroupKey key,
        String orgId,
        int priority,
        @Nullable GroupSpec spec,
        OptionalInt scale,
        int scalingMin,
        boolean envDeleted,
        List<InstanceView> instances,
        List<FailureView> failures,
        @Nullable BlockedView blocked,
        List<String> dependsOn) {
    public GroupView {
        dependsOn = List.copyOf(dependsOn);
        instances = List.copyOf(instances);
        failures = List.copyOf(failures);
    }

    /**
     * Returns the desired number of replicas: 0 without a release, otherwise the stored scale or the manifest's
     * minimum.
     */
    public int wanted() {
        if (spec == null || envDeleted) {
            return 0;
        }
        int replicas = scale.orElse(scalingMin);
        return spec.inPlace() ? Math.min(1, replicas) : replicas;
    }
}
