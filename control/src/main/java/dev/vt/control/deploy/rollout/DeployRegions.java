package dev.vt.control.deploy.rollout;

import dev.vt.control.compute.placement.WorkloadRegions;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.ProcessSpec;
import dev.vt.scheduler.placement.HomeRegions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Compares the regions of a deploy's processes with those of their data. Thread-safe.
 *
 * @param databases returns the region of each database that is attached to an environment, by name
 */
public record DeployRegions(
        WorkloadRegions workloads, Volumes volumes, Function<String, Map<String, String>> databases) {
    /** Refuses a process that names another region than that of its volume, because a deploy moves no data. */
    void requireVolumesInPlace(String envId, List<ProcessSpec> processes) {
        for (ProcessSpec process : processes) {
            if (!process.regions().namesRegions()) {
                continue;
            }
            Set<String> named = process.regions().counts().keySet();
            for (Volume volume : volumes.ownedOrAttached(envId)) {
                String region = volumes.region(volume).orElse("");
                if (mounts(process, volume) && !named.contains(region)) {
                    throw new ProblemException(Problem.of(
                                    ErrorCode.VOLUME_CONSTRAINTS_INVALID,
                                    "process " + process.name() + " is to run " + HomeRegions.describe(named)
                                            + ", but its volume " + volume.name() + " is "
                                            + HomeRegions.describe(Set.of(region)))
                            .withHint("change processes." + process.name()
                                    + ".regions in vt.toml, or move the volume: vt volumes move " + volume.name()
                                    + " --to NODE"));
                }
            }
        }
    }

    private static boolean mounts(ProcessSpec process, Volume volume) {
        return process.mounts().stream()
                        .anyMatch(mount ->
                                mount.volume().equals(volume.definition().manifestName()))
                || (volume.definition().manifestName() == null
                        && volume.attachment() != null
                        && volume.attachment().definition().processType().equals(process.name()));
    }

    List<String> warnings(String envId, List<ProcessSpec> processes) {
        List<String> warnings = new ArrayList<>();
        databases.apply(envId).forEach((database, region) -> {
            for (ProcessSpec process : processes) {
                Set<String> far = new TreeSet<>(workloads.of(envId, process));
                far.remove(region);
                if (!region.isEmpty() && !far.isEmpty()) {
                    warnings.add("process " + process.name() + " runs " + HomeRegions.describe(far) + ", but database "
                            + database + " is in region " + region + "; each query from there waits for a round trip");
                }
            }
        });
        return warnings;
    }
}
