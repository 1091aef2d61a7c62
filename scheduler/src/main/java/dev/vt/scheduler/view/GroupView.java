package dev.vt.scheduler.view;

import dev.vt.kernel.RegionCounts;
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
        List<String> dependsOn,
        RegionCounts regions) {
    public GroupView {
        dependsOn = List.copyOf(dependsOn);
        instances = List.copyOf(instances);
        failures = List.copyOf(failures);
    }

    /** Creates a group that names no region. */
    public GroupView(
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
        this(
                key,
                orgId,
                priority,
                spec,
                scale,
                scalingMin,
                envDeleted,
                instances,
                failures,
                blocked,
                dependsOn,
                RegionCounts.NONE);
    }

    /** Returns a part of this group that is planned as a group of its own. */
    public GroupView part(
            GroupSpec partSpec, int replicas, List<InstanceView> members, List<FailureView> partFailures) {
        return new GroupView(
                key,
                orgId,
                priority,
                partSpec,
                OptionalInt.of(replicas),
                scalingMin,
                envDeleted,
                members,
                partFailures,
                blocked,
                dependsOn,
                regions);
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
