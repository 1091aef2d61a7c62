package dev.vt.scheduler.view;

import dev.vt.kernel.SharedVolumes;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The desired specification of a group's instances.
 *
 * @param hash the {@code group_spec_hash}
 * @param deployId the deploy that set the desired release
 * @param driver the required driver; null: any
 * @param architectures those of the release's resolved digests; empty if unknown, which allows any
 * @param capabilities the capabilities that a node must have
 * @param resources those of one instance, without the driver's overhead
 * @param volumeIds the attached volumes; with any, the group has one instance, which is replaced in place
 * @param stopGraceSeconds between the stop signal and the kill
 */
public record GroupSpec(
        String hash,
        String releaseId,
        @Nullable String secretsVersionId,
        @Nullable String deployId,
        @Nullable String driver,
        List<String> architectures,
        List<String> capabilities,
        Resources resources,
        PlacementRules placement,
        Strategy strategy,
        RolloutRules rollout,
        RestartPolicy restart,
        List<String> volumeIds,
        int stopGraceSeconds,
        boolean secretsMissing) {
    /** The capability that a process with {@code sleep_after} requires. */
    public static final String SLEEP = "sleep";

    public GroupSpec {
        architectures = List.copyOf(architectures);
        capabilities = List.copyOf(capabilities);
        volumeIds = List.copyOf(volumeIds);
    }

    public boolean inPlace() {
        return !volumeIds.isEmpty();
    }

    /** Whether its instances mount shared volumes, and so must run beside their server. */
    public boolean sharesVolumes() {
        return capabilities.contains(SharedVolumes.CLIENT_CAPABILITY);
    }

    /** Whether its instances share the sleep pool of their node. */
    public boolean sleeps() {
        return capabilities.contains(SLEEP);
    }

    /** Returns this spec for the nodes of some regions only; for all nodes if the set is empty. */
    public GroupSpec within(Set<String> regions) {
        return new GroupSpec(
                hash,
                releaseId,
                secretsVersionId,
                deployId,
                driver,
                architectures,
                capabilities,
                resources,
                placement.within(regions),
                strategy,
                rollout,
                restart,
                volumeIds,
                stopGraceSeconds,
                secretsMissing);
    }
}
